package dev.ordeal.nemesis.netns;

import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.process.Splice;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// The ports on this machine's loopback through which clients reach one node. One is open only while the node listens behind it.
final class Doors implements AutoCloseable {
    private static final long MIN_PAUSE_NANOS = 5_000_000;
    private static final long MAX_PAUSE_NANOS = 200_000_000;

    /// One for each port: it waits until the node listens, and then accepts connections. An interruption closes the port.
    private final List<Thread> threads = new ArrayList<>();

    /// @param targets the address in the private network for each port on this machine
    Doors(Path relay, Map<Address, Address> targets, BooleanSupplier lives) {
        targets.forEach((door, target) ->
                threads.add(
                        RunThreads.virtual("door " + door)
                                .start(() -> open(relay, door, target, lives))));
    }

    private static void open(Path relay, Address door, Address target, BooleanSupplier lives) {
        long pause = MIN_PAUSE_NANOS;
        while (lives.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            try (ServerSocketChannel server = ServerSocketChannel.open()) {
                Splice.close(Relay.connect(relay, target));
                server.setOption(StandardSocketOptions.SO_REUSEADDR, true);
                server.bind(new InetSocketAddress(door.host(), door.port()), 1024);
                Splice.accept(server, client -> serve(client, relay, target));
            } catch (IOException e) {
                LockSupport.parkNanos(pause);
                pause = Math.min(MAX_PAUSE_NANOS, pause + pause / 8);
            }
        }
    }

    private static void serve(SocketChannel client, Path relay, Address target) {
        try {
            client.setOption(StandardSocketOptions.TCP_NODELAY, true);
            Splice.run(client, Relay.connect(relay, target));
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
