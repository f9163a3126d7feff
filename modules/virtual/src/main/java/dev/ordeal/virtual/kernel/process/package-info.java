/// Threads, processes and signals: who runs, who waits, and how they begin and end. Start at [TimeSlice].
@NullMarked
package dev.ordeal.virtual.kernel.process;

import org.jspecify.annotations.NullMarked;
