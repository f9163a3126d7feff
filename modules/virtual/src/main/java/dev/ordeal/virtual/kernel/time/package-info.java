/// The system calls of clocks and timers.
@NullMarked
package dev.ordeal.virtual.kernel.time;

import org.jspecify.annotations.NullMarked;
