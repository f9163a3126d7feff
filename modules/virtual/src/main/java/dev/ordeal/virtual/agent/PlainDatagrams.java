package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Datagrams;
import dev.ordeal.virtual.world.Host;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocketImpl;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What [java.net.DatagramSocket] and [java.net.MulticastSocket] use in a simulation.
final class PlainDatagrams extends DatagramSocketImpl {
    private final Simulation sim;
    private final Options options = new Options(Options.DATAGRAM);
    private final Map<Integer, Object> old = new HashMap<>();
    private final Datagrams port;

    PlainDatagrams(Simulation sim) {
        this.sim = sim;
        port = sim.world.net.datagrams(sim.node());
    }

    @Override
    protected void create() {}

    @Override
    protected void bind(int at, InetAddress address) throws SocketException {
        boolean shared = Boolean.TRUE.equals(old.get(SocketOptions.SO_REUSEADDR));
        port.bind(new InetSocketAddress(address, at), shared);
        localPort = port.local().getPort();
    }

    private Datagrams port() throws SocketException {
        if (port.isClosed()) {
            throw new SocketException("Socket closed");
        }
        if (!port.isBound()) {
            bind(0, Host.ANY);
        }
        return port;
    }

    @Override
    protected void connect(InetAddress address, int to) throws SocketException {
        port().connect(new InetSocketAddress(address, to));
    }

    @Override
    protected void disconnect() {
        port.connect(null);
    }

    @Override
    protected void send(DatagramPacket packet) throws IOException {
        int from = packet.getOffset();
        byte[] bytes = Arrays.copyOfRange(packet.getData(), from, from + packet.getLength());
        port().send(bytes, (InetSocketAddress) packet.getSocketAddress());
    }

    private Datagrams awaited() throws IOException {
        Datagrams from = port();
        int millis = old.get(SocketOptions.SO_TIMEOUT) instanceof Integer given ? given : 0;
        if (!Blocking.until(from::canRead, from.waiters, sim.world, sim.deadline(millis))) {
            throw new SocketTimeoutException("Receive timed out");
        }
        if (from.isClosed()) {
            throw new SocketException("Socket closed");
        }
        return from;
    }

    private static void fill(DatagramPacket packet, Datagrams.@Nullable Packet arrived) {
        if (arrived != null) {
            int count =
                    Math.min(arrived.bytes().length, packet.getData().length - packet.getOffset());
            System.arraycopy(arrived.bytes(), 0, packet.getData(), packet.getOffset(), count);
            packet.setLength(count);
            packet.setSocketAddress(arrived.from());
        }
    }

    @Override
    protected void receive(DatagramPacket packet) throws IOException {
        fill(packet, awaited().receive());
    }

    @Override
    protected int peekData(DatagramPacket packet) throws IOException {
        fill(packet, awaited().peek());
        return packet.getPort();
    }

    @Override
    protected int peek(InetAddress address) throws IOException {
        throw new UnsupportedOperationException();
    }

    @Override
    protected void join(InetAddress group) throws IOException {
        port().groups.add(group);
    }

    @Override
    protected void leave(InetAddress group) throws IOException {
        port().groups.remove(group);
    }

    @Override
    protected void joinGroup(SocketAddress group, NetworkInterface by) throws IOException {
        join(((InetSocketAddress) group).getAddress());
    }

    @Override
    protected void leaveGroup(SocketAddress group, NetworkInterface by) throws IOException {
        leave(((InetSocketAddress) group).getAddress());
    }

    @Override
    protected void close() {
        port.close();
    }

    // Options

    @Override
    protected void setTimeToLive(int ttl) {
        old.put(SocketOptions.IP_MULTICAST_IF2, ttl);
    }

    @Override
    protected int getTimeToLive() {
        return old.get(SocketOptions.IP_MULTICAST_IF2) instanceof Integer ttl ? ttl : 1;
    }

    @Deprecated
    @SuppressWarnings({"InlineMeSuggester", "removal"}) // the JDK calls it
    @Override
    protected void setTTL(byte ttl) {
        setTimeToLive(ttl);
    }

    @Deprecated
    @SuppressWarnings({"InlineMeSuggester", "removal"}) // the JDK calls it
    @Override
    protected byte getTTL() {
        return (byte) getTimeToLive();
    }

    @Override
    public void setOption(int option, Object value) {
        old.put(option, value);
    }

    @Override
    public @Nullable Object getOption(int option) {
        return old.getOrDefault(
                option,
                switch (option) {
                    case SocketOptions.SO_BINDADDR -> port.local().getAddress();
                    case SocketOptions.SO_TIMEOUT, SocketOptions.IP_TOS -> 0;
                    case SocketOptions.SO_RCVBUF, SocketOptions.SO_SNDBUF -> 212_992;
                    case SocketOptions.IP_MULTICAST_IF -> Host.ANY;
                    default -> false;
                });
    }

    @Override
    protected <T> void setOption(SocketOption<T> name, T value) {
        options.set(name, value);
    }

    @Override
    protected <T> @Nullable T getOption(SocketOption<T> name) {
        return options.get(name);
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return Options.DATAGRAM;
    }
}
