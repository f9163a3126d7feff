package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Host;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A [SocketChannel] over the simulated network.
final class TcpChannel extends SocketChannel implements Selectable {
    private final Simulation sim;
    private final PlainSocket plain;
    private final List<VirtualSelector.Key> watchers = new ArrayList<>(1);
    private @Nullable Socket socket;
    private @Nullable Endpoint end;
    private boolean connected;

    TcpChannel(SelectorProvider provider, Simulation sim, @Nullable Endpoint accepted) {
        super(provider);
        this.sim = sim;
        plain = new PlainSocket(sim);
        if (accepted != null) {
            take(accepted);
            connected(accepted);
        }
    }

    private void take(Endpoint endpoint) {
        end = endpoint;
        endpoint.waiters.add(this::changed);
    }

    private void connected(Endpoint endpoint) {
        connected = true;
        plain.take(endpoint);
        changed();
    }

    @Override
    public int ready() {
        if (end == null) {
            return 0;
        }
        if (!connected) {
            return end.isAnswered() ? SelectionKey.OP_CONNECT : 0;
        }
        return (end.canRead() ? SelectionKey.OP_READ : 0)
                | (end.canWrite() ? SelectionKey.OP_WRITE : 0);
    }

    @Override
    public List<VirtualSelector.Key> watchers() {
        return watchers;
    }

    /// Waits, if this channel is one that waits. Whoever closes the channel or interrupts the thread ends the wait.
    private void await(Endpoint endpoint, BooleanSupplier so) throws IOException {
        if (isBlocking() && !so.getAsBoolean()) {
            begin();
            try {
                Blocking.until(
                        () -> so.getAsBoolean() || !isOpen(),
                        endpoint.waiters,
                        sim.world,
                        Blocking.FOREVER);
            } finally {
                end(isOpen());
            }
        }
    }

    private Endpoint connected() throws ClosedChannelException {
        checkOpen();
        if (!connected || end == null) {
            throw new NotYetConnectedException();
        }
        return end;
    }

    // Connecting

    @Override
    public SocketChannel bind(@Nullable SocketAddress local) throws IOException {
        checkOpen();
        InetSocketAddress at = (InetSocketAddress) local;
        plain.bind(at == null ? Host.ANY : at.getAddress(), at == null ? 0 : at.getPort());
        return this;
    }

    @Override
    public boolean isConnected() {
        return connected;
    }

    @Override
    public boolean isConnectionPending() {
        return end != null && !connected;
    }

    @Override
    public boolean connect(SocketAddress remote) throws IOException {
        checkOpen();
        if (connected) {
            throw new AlreadyConnectedException();
        }
        if (end != null) {
            throw new ConnectionPendingException();
        }
        if (!(remote instanceof InetSocketAddress to)) {
            throw new UnsupportedAddressTypeException();
        }
        if (to.isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        take(sim.world.net.begin(sim.node(), plain.bound, Host.asIpv4(to)));
        return isBlocking() && finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        checkOpen();
        if (connected) {
            return true;
        }
        if (end == null) {
            throw new NoConnectionPendingException();
        }
        Endpoint pending = end;
        await(pending, pending::isAnswered);
        if (pending.isAnswered()) {
            try {
                pending.check();
            } catch (ConnectException e) {
                close();
                throw e;
            }
            connected(pending);
        }
        return connected;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        checkOpen();
        return end != null && connected ? end.remote : null;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        checkOpen();
        return end != null ? end.local : plain.bound;
    }

    // Bytes

    @Override
    public int read(ByteBuffer to) throws IOException {
        Endpoint from = connected();
        if (!to.hasRemaining()) {
            return 0;
        }
        await(from, from::canRead);
        return from.read(to);
    }

    @Override
    public long read(ByteBuffer[] to, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, to.length);
        Endpoint from = connected();
        long all = 0;
        for (int i = offset; i < offset + length; i++) {
            // Only the first one waits.
            if (to[i].hasRemaining() && (all == 0 || from.available() > 0)) {
                int count = read(to[i]);
                if (count <= 0) {
                    return count;
                }
                all += count;
            }
        }
        return all;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        Endpoint to = connected();
        int all = 0;
        do {
            await(to, to::canWrite);
            all += to.write(from);
        } while (isBlocking() && from.hasRemaining());
        return all;
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, from.length);
        connected();
        long all = 0;
        for (int i = offset; i < offset + length; i++) {
            if (from[i].hasRemaining()) {
                all += write(from[i]);
                if (from[i].hasRemaining()) {
                    break;
                }
            }
        }
        return all;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        connected().shutInput();
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        connected().shutOutput();
        return this;
    }

    @Override
    protected void implCloseSelectableChannel() {
        plain.close();
        if (end != null) {
            end.close(!connected);
        }
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    // Options, and the socket that shares everything with this channel

    @Override
    public <T> SocketChannel setOption(SocketOption<T> name, T value) throws IOException {
        checkOpen();
        plain.setOption(name, value);
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> name) throws IOException {
        checkOpen();
        return plain.getOption(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Options.STREAM;
    }

    @Override
    public Socket socket() {
        if (socket == null) {
            try {
                socket = new View();
            } catch (SocketException e) {
                throw new IllegalStateException(e);
            }
        }
        return socket;
    }

    private final class View extends Socket {
        View() throws SocketException {
            super(plain);
        }

        @Override
        public void connect(SocketAddress to, int timeout) throws IOException {
            if (timeout == 0) {
                TcpChannel.this.connect(to);
            } else {
                InetSocketAddress at = (InetSocketAddress) to;
                long deadline = sim.deadline(timeout);
                Endpoint made = Blocking.connect(sim, plain.bound, at, deadline);
                take(made);
                connected(made);
            }
        }

        @Override
        public void bind(@Nullable SocketAddress local) throws IOException {
            TcpChannel.this.bind(local);
        }

        @Override
        public boolean isBound() {
            return end != null || plain.bound != null;
        }

        @Override
        public boolean isConnected() {
            return connected;
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public @Nullable SocketAddress getRemoteSocketAddress() {
            return end != null && connected ? end.remote : null;
        }

        @Override
        public @Nullable SocketAddress getLocalSocketAddress() {
            return end != null ? end.local : plain.bound;
        }

        @Override
        public SocketChannel getChannel() {
            return TcpChannel.this;
        }

        @Override
        public void close() throws IOException {
            TcpChannel.this.close();
        }
    }
}
