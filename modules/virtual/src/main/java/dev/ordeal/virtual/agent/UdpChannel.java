package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Datagrams;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A [DatagramChannel] over the simulated network.
final class UdpChannel extends DatagramChannel implements Selectable {
    private final Simulation sim;
    private final Options options = new Options(Options.DATAGRAM);
    private final List<VirtualSelector.Key> watchers = new ArrayList<>(1);
    private final Datagrams port;

    UdpChannel(SelectorProvider provider, Simulation sim) {
        super(provider);
        this.sim = sim;
        port = sim.world.net.datagrams(sim.node());
        port.waiters.add(this::changed);
    }

    @Override
    public int ready() {
        return SelectionKey.OP_WRITE | (port.canRead() ? SelectionKey.OP_READ : 0);
    }

    @Override
    public List<VirtualSelector.Key> watchers() {
        return watchers;
    }

    private Datagrams port() throws IOException {
        checkOpen();
        if (!port.isBound()) {
            bind(null);
        }
        return port;
    }

    @Override
    public DatagramChannel bind(@Nullable SocketAddress local) throws IOException {
        checkOpen();
        if (port.isBound()) {
            throw new AlreadyBoundException();
        }
        boolean shared = Boolean.TRUE.equals(options.get(StandardSocketOptions.SO_REUSEADDR));
        port.bind((InetSocketAddress) local, shared);
        return this;
    }

    @Override
    public boolean isConnected() {
        return port.peer() != null;
    }

    @Override
    public DatagramChannel connect(SocketAddress remote) throws IOException {
        port().connect((InetSocketAddress) remote);
        return this;
    }

    @Override
    public DatagramChannel disconnect() {
        port.connect(null);
        return this;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        checkOpen();
        return port.peer();
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        checkOpen();
        return port.isBound() ? port.local() : null;
    }

    @Override
    public @Nullable SocketAddress receive(ByteBuffer to) throws IOException {
        Datagrams from = port();
        if (isBlocking() && !from.canRead()) {
            begin();
            try {
                Blocking.until(
                        () -> from.canRead() || !isOpen(),
                        from.waiters,
                        sim.world,
                        Blocking.FOREVER);
            } finally {
                end(isOpen());
            }
        }
        Datagrams.Packet packet = from.receive();
        if (packet == null) {
            return null;
        }
        to.put(packet.bytes(), 0, Math.min(to.remaining(), packet.bytes().length));
        return packet.from();
    }

    @Override
    public int send(ByteBuffer from, SocketAddress target) throws IOException {
        byte[] bytes = new byte[from.remaining()];
        from.get(bytes);
        port().send(bytes, (InetSocketAddress) target);
        return bytes.length;
    }

    private InetSocketAddress peer() throws IOException {
        InetSocketAddress peer = port().peer();
        if (peer == null) {
            throw new NotYetConnectedException();
        }
        return peer;
    }

    @Override
    public int read(ByteBuffer to) throws IOException {
        peer();
        int before = to.position();
        receive(to);
        return to.position() - before;
    }

    @Override
    public long read(ByteBuffer[] to, int offset, int length) throws IOException {
        ByteBuffer whole = ByteBuffer.allocate(1 << 16);
        int count = read(whole);
        whole.flip();
        for (int i = offset; i < offset + length && whole.hasRemaining(); i++) {
            int size = Math.min(whole.remaining(), to[i].remaining());
            to[i].put(whole.slice(whole.position(), size));
            whole.position(whole.position() + size);
        }
        return (long) count - whole.remaining();
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        return send(from, peer());
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) throws IOException {
        ByteBuffer whole = ByteBuffer.allocate(1 << 16);
        for (int i = offset; i < offset + length; i++) {
            whole.put(from[i]);
        }
        return write(whole.flip());
    }

    @Override
    protected void implCloseSelectableChannel() {
        port.close();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public <T> DatagramChannel setOption(SocketOption<T> name, T value) throws IOException {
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
        return Options.DATAGRAM;
    }

    @Override
    public DatagramSocket socket() {
        throw new UnsupportedOperationException(
                "DatagramChannel.socket() does not run in virtual time; use the channel, or a DatagramSocket");
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface by, InetAddress source) {
        throw new UnsupportedOperationException(
                "a multicast group of one source does not run in virtual time");
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface by) throws IOException {
        port().groups.add(group);
        return new MembershipKey() {
            @Override
            public boolean isValid() {
                return isOpen() && port.groups.contains(group);
            }

            @Override
            public void drop() {
                port.groups.remove(group);
            }

            @Override
            public MembershipKey block(InetAddress source) {
                throw new UnsupportedOperationException();
            }

            @Override
            public MembershipKey unblock(InetAddress source) {
                return this;
            }

            @Override
            public DatagramChannel channel() {
                return UdpChannel.this;
            }

            @Override
            public InetAddress group() {
                return group;
            }

            @Override
            public NetworkInterface networkInterface() {
                return by;
            }

            @Override
            public @Nullable InetAddress sourceAddress() {
                return null;
            }
        };
    }
}
