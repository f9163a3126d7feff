package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The ports on this machine's loopback through which clients reach one node. One is open only while the node listens behind it.
public final class Doors implements AutoCloseable {
    private static final long MIN_PAUSE_NANOS = 5_000_000;
    private static final long MAX_PAUSE_NANOS = 200_000_000;

    /// One for each port: it waits until the node listens, and then accepts connections. An interruption closes the port.
    private final List<Thread> threads = new ArrayList<>();

    /// A port of the node, which this machine cannot reach directly.
    public interface Target {
        /// Throws unless the node accepts connections at this port.
        void requireListener() throws IOException;

        /// Connects a client to this port, and returns when the connection has ended. Throws if the node does not accept it.
        void serve(SocketChannel client) throws IOException;
    }

    /// @param targets the node's port for each port on this machine
    public Doors(Map<Address, Target> targets, BooleanSupplier lives) {
        targets.forEach((door, target) ->
                threads.add(
                        RunThreads.virtual("door " + door).start(() -> open(door, target, lives))));
    }

    private static void open(Address door, Target target, BooleanSupplier lives) {
        long pause = MIN_PAUSE_NANOS;
        while (lives.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            try (ServerSocketChannel server = ServerSocketChannel.open()) {
                target.requireListener();
                server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                server.bind(new InetSocketAddress(door.host(), door.port()), 1024);
                Splice.accept(server, client -> serve(client, target));
            } catch (IOException e) {
                LockSupport.parkNanos(pause);
                pause = Math.min(MAX_PAUSE_NANOS, pause + pause / 8);
            }
        }
    }

    private static void serve(SocketChannel client, Target target) {
        try {
            client.setOption(StandardSocketOptions.TCP_NODELAY, true);
            target.serve(client);
        } catch (IOException e) {
            // Like a port without a listener, but a moment later.
            Splice.reset(client);
        }
    }

    /// Refuses connections from now on. Open connections end with the node.
    @Override
    public void close() {
        // The kernel accepts connections at a closed port until no thread waits for them any more.
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
