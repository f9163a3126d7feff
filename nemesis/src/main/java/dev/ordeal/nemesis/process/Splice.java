package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Accepts connections, and joins two of them: it copies data, and the end of data, in both directions.
public final class Splice {
    private static final int BUFFER = 16 * 1024;
    private static final int CONNECT_MILLIS = 5_000;
    private static final long PAUSE_NANOS = 20_000_000;

    private Splice() {}

    /// Opens a port of 127.0.0.1, and handles every connection in a thread of its own, until the port is closed.
    static ServerSocketChannel serve(Consumer<SocketChannel> service) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 128);
        RunThreads.virtual("accept").start(() -> accept(server, service));
        return server;
    }

    static Address address(ServerSocketChannel server) {
        return new Address("127.0.0.1", server.socket().getLocalPort());
    }

    public static void accept(ServerSocketChannel server, Consumer<SocketChannel> service) {
        while (server.isOpen()) {
            try {
                SocketChannel accepted = server.accept();
                RunThreads.virtual("splice").start(() -> service.accept(accepted));
            } catch (IOException e) {
                // The server is closed; or there are too many open files, which is temporary.
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    public static SocketChannel connect(String host, int port) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            return channel;
        } catch (IOException | RuntimeException e) {
            close(channel);
            throw e;
        }
    }

    /// Returns when both connections have ended and are closed.
    public static void run(SocketChannel one, SocketChannel other) {
        Thread back = RunThreads.virtual("splice").start(() -> pump(other, one));
        pump(one, other);
        try {
            back.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close(one);
            close(other);
        }
    }

    static void pump(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
        try {
            while (from.read(buffer) >= 0) {
                buffer.flip();
                while (buffer.hasRemaining()) {
                    to.write(buffer);
                }
                buffer.clear();
            }
            to.shutdownOutput();
        } catch (IOException e) {
            close(from);
            close(to);
        }
    }

    /// Ends a connection as a port without a listener does, instead of saying that no more data come.
    public static void reset(SocketChannel channel) {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (IOException e) {
            // It is closed.
        }
        close(channel);
    }

    public static void close(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // It is closed.
        }
    }
}
