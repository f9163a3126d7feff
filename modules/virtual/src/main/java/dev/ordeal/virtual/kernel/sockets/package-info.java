/// Sockets, on the simulated network and within a machine. Start at [SocketCalls].
@NullMarked
package dev.ordeal.virtual.kernel.sockets;

import org.jspecify.annotations.NullMarked;
