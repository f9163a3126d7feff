package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Binding;
import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.Listener;
import dev.ordeal.virtual.world.Waiters;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// What [java.net.Socket] and [java.net.ServerSocket] use in a simulation.
final class PlainSocket extends SocketImpl {
    private final Simulation sim;
    private final Options options = new Options(Options.STREAM);
    private int timeoutMillis;
    @Nullable InetSocketAddress bound;
    private @Nullable Listener listener;
    private @Nullable Endpoint end;
    private boolean closed;

    PlainSocket(Simulation sim) {
        this.sim = sim;
    }

    /// Waits. An interrupt closes the socket of a virtual thread, and does nothing to a platform thread.
    private void await(Waiters waiters, BooleanSupplier so, String late) throws IOException {
        boolean closes = !sim.isPlatformThread();
        if (!Blocking.until(
                () -> so.getAsBoolean() || (closes && Thread.currentThread().isInterrupted()),
                waiters,
                sim.world,
                sim.deadline(timeoutMillis))) {
            throw new SocketTimeoutException(late);
        }
        if (!so.getAsBoolean()) {
            close();
            throw new SocketException("Closed by interrupt");
        }
    }

    // Connecting

    @Override
    protected void create(boolean stream) {}

    @Override
    protected void connect(String host, int port) throws IOException {
        connect(new InetSocketAddress(host, port), 0);
    }

    @Override
    protected void connect(InetAddress address, int port) throws IOException {
        connect(new InetSocketAddress(address, port), 0);
    }

    @Override
    protected void connect(SocketAddress to, int timeout) throws IOException {
        if (!(to instanceof InetSocketAddress address)) {
            throw new IllegalArgumentException("Unsupported address type");
        }
        try {
            take(Blocking.connect(sim, bound, address, sim.deadline(timeout)));
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Takes over a connection that exists.
    void take(Endpoint made) {
        if (closed) {
            made.close(true);
        }
        end = made;
        address = made.remote.getAddress();
        port = made.remote.getPort();
        localport = made.local.getPort();
    }

    @Override
    protected void bind(InetAddress host, int port) throws IOException {
        bound =
                sim.world
                        .net
                        .free(
                                sim.node(),
                                Binding.of(Host.asIpv4(new InetSocketAddress(host, port))))
                        .at();
        address = host;
        localport = bound.getPort();
    }

    @Override
    protected void listen(int backlog) throws IOException {
        take(sim.world.net.listen(sim.node(), bound, backlog));
    }

    void take(Listener made) {
        listener = made;
        address = made.local.getAddress();
        localport = made.local.getPort();
    }

    @Override
    protected void accept(SocketImpl socket) throws IOException {
        Listener from = Objects.requireNonNull(listener);
        await(from.waiters, from::canAccept, "Accept timed out");
        Endpoint accepted = from.accept();
        if (accepted == null) {
            throw new SocketException("Socket closed");
        }
        ((PlainSocket) socket).take(accepted);
    }

    // Bytes

    private void checkOpen() throws SocketException {
        if (closed) {
            throw new SocketException("Socket closed");
        }
    }

    private Endpoint connected() throws SocketException {
        checkOpen();
        if (end == null) {
            throw new SocketException("Socket is not connected");
        }
        return end;
    }

    @Override
    protected InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            public int read(byte[] bytes, int from, int count) throws IOException {
                Objects.checkFromIndexSize(from, count, bytes.length);
                if (count == 0) {
                    return 0;
                }
                Endpoint end = connected();
                await(end.waiters, end::canRead, "Read timed out");
                return end.read(ByteBuffer.wrap(bytes, from, count));
            }

            @Override
            public int available() throws IOException {
                return PlainSocket.this.available();
            }

            @Override
            public void close() throws IOException {
                PlainSocket.this.close();
            }
        };
    }

    @Override
    protected OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int count) throws IOException {
                Endpoint end = connected();
                ByteBuffer all = ByteBuffer.wrap(bytes, from, count);
                while (all.hasRemaining()) {
                    if (end.write(all) == 0) {
                        Blocking.until(end::canWrite, end.waiters, sim.world, Blocking.FOREVER);
                    }
                }
            }

            @Override
            public void close() throws IOException {
                PlainSocket.this.close();
            }
        };
    }

    @Override
    protected int available() throws SocketException {
        return connected().available();
    }

    @Override
    protected void shutdownInput() throws SocketException {
        connected().shutInput();
    }

    @Override
    protected void shutdownOutput() throws SocketException {
        connected().shutOutput();
    }

    @Override
    protected boolean supportsUrgentData() {
        return true;
    }

    /// Urgent data stands in the stream, as with `SO_OOBINLINE`, or is dropped.
    @Override
    protected void sendUrgentData(int data) throws IOException {
        connected();
    }

    @Override
    protected void close() {
        if (!closed) {
            closed = true;
            if (listener != null) {
                sim.world.net.unlisten(listener);
            }
            if (end != null) {
                end.close(options.aborts());
            }
        }
    }

    // Options

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return Options.STREAM;
    }

    @Override
    protected <T> void setOption(SocketOption<T> option, T value) throws IOException {
        options.set(option, value);
    }

    @Override
    protected <T> @Nullable T getOption(SocketOption<T> option) throws IOException {
        return options.get(option);
    }

    private static SocketOption<?> option(int old) {
        return switch (old) {
            case SocketOptions.TCP_NODELAY -> StandardSocketOptions.TCP_NODELAY;
            case SocketOptions.IP_TOS -> StandardSocketOptions.IP_TOS;
            case SocketOptions.SO_KEEPALIVE -> StandardSocketOptions.SO_KEEPALIVE;
            case SocketOptions.SO_LINGER -> StandardSocketOptions.SO_LINGER;
            case SocketOptions.SO_RCVBUF -> StandardSocketOptions.SO_RCVBUF;
            case SocketOptions.SO_SNDBUF -> StandardSocketOptions.SO_SNDBUF;
            case SocketOptions.SO_REUSEADDR -> StandardSocketOptions.SO_REUSEADDR;
            case SocketOptions.SO_REUSEPORT -> StandardSocketOptions.SO_REUSEPORT;
            default -> throw new UnsupportedOperationException("socket option " + old);
        };
    }

    @Override
    @SuppressWarnings("unchecked") // the old interface has no types
    public void setOption(int option, Object value) throws SocketException {
        checkOpen();
        if (option == SocketOptions.SO_TIMEOUT) {
            timeoutMillis = (Integer) value;
        } else if (option != SocketOptions.SO_OOBINLINE) {
            // Switching SO_LINGER off is said with a Boolean.
            options.set(
                    (SocketOption<Object>) option(option),
                    option == SocketOptions.SO_LINGER && value instanceof Boolean ? -1 : value);
        }
    }

    @Override
    public @Nullable Object getOption(int option) throws SocketException {
        checkOpen();
        return switch (option) {
            case SocketOptions.SO_TIMEOUT -> timeoutMillis;
            case SocketOptions.SO_BINDADDR ->
                    end != null
                            ? end.local.getAddress()
                            : bound != null ? bound.getAddress() : Host.ANY;
            case SocketOptions.SO_OOBINLINE -> false;
            default -> options.get(option(option));
        };
    }
}
