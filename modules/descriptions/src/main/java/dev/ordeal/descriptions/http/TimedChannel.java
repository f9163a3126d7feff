package dev.ordeal.descriptions.http;

import dev.ordeal.nemesis.system.Address;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;

/// A TCP connection whose streams throw [HttpTimeoutException] after a deadline. The time-out of a `Socket` limits only a single read,
/// and no write.
final class TimedChannel implements AutoCloseable {
    private final SocketChannel channel = SocketChannel.open();
    private final Selector selector = Selector.open();
    private long deadlineNanos;

    final InputStream in =
            new BulkInput() {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    int count = 0;
                    while (count == 0 && length > 0) {
                        await(SelectionKey.OP_READ);
                        count = channel.read(ByteBuffer.wrap(into, offset, length));
                    }
                    return count;
                }
            };

    final OutputStream out =
            new OutputStream() {
                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    ByteBuffer unsent = ByteBuffer.wrap(bytes, offset, length);
                    channel.write(unsent);
                    while (unsent.hasRemaining()) {
                        await(SelectionKey.OP_WRITE);
                        channel.write(unsent);
                    }
                }

                @Override
                public void write(int value) throws IOException {
                    write(new byte[] {(byte) value});
                }
            };

    TimedChannel(Address server, long deadlineNanos) throws IOException {
        this.deadlineNanos = deadlineNanos;
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean isConnected =
                    channel.connect(new InetSocketAddress(server.host(), server.port()));
            while (!isConnected) {
                await(SelectionKey.OP_CONNECT);
                isConnected = channel.finishConnect();
            }
        } catch (UnresolvedAddressException e) {
            close();
            throw new UnknownHostException(server.host());
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    void setDeadline(long nanos) {
        deadlineNanos = nanos;
    }

    /// Whether the server has neither closed the connection nor sent anything. It does not wait, and may drop a byte.
    boolean isSilent() throws IOException {
        return channel.read(ByteBuffer.allocate(1)) == 0;
    }

    @Override
    public void close() {
        try (channel) {
            selector.close();
        } catch (IOException e) {
            // It is closed in any case.
        }
    }

    /// Waits until the channel may be ready for an operation.
    private void await(int operation) throws IOException {
        long left = deadlineNanos - System.nanoTime();
        if (left <= 0) {
            throw new HttpTimeoutException("request timed out");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        channel.register(selector, operation);
        selector.select(left / 1_000_000 + 1);
        selector.selectedKeys().clear();
    }
}
