/// File descriptors, and the simulated things behind them that need no process and no network. Start at [FileDescription].
@NullMarked
package dev.ordeal.virtual.kernel.fd;

import org.jspecify.annotations.NullMarked;
