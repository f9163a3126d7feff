package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Endpoint;
import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.Listener;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A [ServerSocketChannel] over the simulated network.
final class TcpServerChannel extends ServerSocketChannel implements Selectable {
    private final Simulation sim;
    private final Options options = new Options(Options.LISTENER);
    private final List<VirtualSelector.Key> watchers = new ArrayList<>(1);
    private final PlainSocket plain;
    private @Nullable ServerSocket socket;
    private @Nullable Listener listener;

    TcpServerChannel(SelectorProvider provider, Simulation sim) {
        super(provider);
        this.sim = sim;
        plain = new PlainSocket(sim);
    }

    @Override
    public int ready() {
        return listener != null && listener.canAccept() ? SelectionKey.OP_ACCEPT : 0;
    }

    @Override
    public List<VirtualSelector.Key> watchers() {
        return watchers;
    }

    @Override
    public ServerSocketChannel bind(@Nullable SocketAddress local, int backlog) throws IOException {
        checkOpen();
        if (listener != null) {
            throw new AlreadyBoundException();
        }
        if (local != null && !(local instanceof InetSocketAddress)) {
            throw new UnsupportedAddressTypeException();
        }
        InetSocketAddress at = local == null ? null : Host.asIpv4((InetSocketAddress) local);
        listener = sim.world.net.listen(sim.node(), at, backlog);
        listener.waiters.add(this::changed);
        plain.take(listener);
        return this;
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        checkOpen();
        if (listener == null) {
            throw new NotYetBoundException();
        }
        Listener from = listener;
        if (isBlocking() && !from.canAccept()) {
            begin();
            try {
                Blocking.until(from::canAccept, from.waiters, sim.world, Blocking.FOREVER);
            } finally {
                end(isOpen());
            }
        }
        Endpoint accepted = from.accept();
        return accepted == null ? null : new TcpChannel(provider(), sim, accepted);
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        checkOpen();
        return listener == null ? null : listener.local;
    }

    @Override
    protected void implCloseSelectableChannel() {
        plain.close();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> name, T value) throws IOException {
        checkOpen();
        options.set(name, value);
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> name) throws IOException {
        checkOpen();
        return options.get(name);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return Options.LISTENER;
    }

    @Override
    public ServerSocket socket() {
        if (socket == null) {
            socket = new View();
        }
        return socket;
    }

    private final class View extends ServerSocket {
        View() {
            super(plain);
        }

        @Override
        public void bind(@Nullable SocketAddress to, int backlog) throws IOException {
            TcpServerChannel.this.bind(to, backlog);
        }

        @Override
        public Socket accept() throws IOException {
            if (!isBlocking()) {
                throw new IllegalBlockingModeException();
            }
            SocketChannel accepted = TcpServerChannel.this.accept();
            if (accepted == null) {
                throw new java.net.SocketException("Socket closed");
            }
            return accepted.socket();
        }

        @Override
        public boolean isBound() {
            return listener != null;
        }

        @Override
        public boolean isClosed() {
            return !isOpen();
        }

        @Override
        public ServerSocketChannel getChannel() {
            return TcpServerChannel.this;
        }

        @Override
        public void close() throws IOException {
            TcpServerChannel.this.close();
        }
    }
}
