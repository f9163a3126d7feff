package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.Waiters;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Calls that wait, for the threads of a simulation. One of them runs at a time, so nothing changes between a look and the wait that
/// follows it.
final class Blocking {
    static final long FOREVER = Long.MAX_VALUE;

    private Blocking() {}

    /// Waits until something is so. An interrupt does not end the wait, but may make it so by closing a channel.
    ///
    /// @param waiters who hear when it may have become so
    /// @param deadline in virtual time, or [#FOREVER]
    /// @return false if the time is over
    static boolean until(BooleanSupplier so, Waiters waiters, World world, long deadline) {
        boolean interrupted = false;
        try {
            while (!so.getAsBoolean()) {
                long left = deadline - world.nanos();
                if (left <= 0) {
                    return false;
                }
                interrupted |= Thread.interrupted();
                Thread thread = Thread.currentThread();
                Runnable waiter = () -> LockSupport.unpark(thread);
                waiters.add(waiter);
                try {
                    if (deadline == FOREVER) {
                        LockSupport.park();
                    } else {
                        LockSupport.parkNanos(left);
                    }
                } finally {
                    waiters.remove(waiter);
                }
            }
            return true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Connects, and waits for the answer.
    ///
    /// @param deadline in virtual time, or [#FOREVER]
    static Endpoint connect(
            Simulation sim, @Nullable InetSocketAddress from, InetSocketAddress to, long deadline)
            throws IOException {
        Endpoint end = sim.world.net.begin(sim.node(), from, Host.asIpv4(to));
        if (!until(() -> end.isAnswered() || end.isClosed(), end.waiters, sim.world, deadline)) {
            end.close(true);
            throw new SocketTimeoutException("Connect timed out");
        }
        if (end.isClosed()) {
            throw new SocketException("Socket closed");
        }
        end.check();
        return end;
    }
}
