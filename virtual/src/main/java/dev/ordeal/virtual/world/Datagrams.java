package dev.ordeal.virtual.world;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A UDP port. A packet arrives whole or not at all: a cut link and a full buffer lose it, and no one is told.
public final class Datagrams {
    private static final int LARGEST = 65_507;
    private static final int WAITING = 1_000;

    @SuppressWarnings("ArrayRecordComponent") // It is read once, and never compared.
    public record Packet(byte[] bytes, InetSocketAddress from) {}

    final Node node;
    private final Scheduler scheduler;
    private final Machines machines;
    private final Traffic traffic;

    /// The bound sockets of all machines.
    private final List<Datagrams> all;

    private InetSocketAddress local = new InetSocketAddress(Host.ANY, 0);
    public final Waiters waiters = new Waiters();

    /// The multicast groups whose packets it gets.
    public final Set<InetAddress> groups = new HashSet<>();

    private @Nullable InetSocketAddress peer;
    private final ArrayDeque<Packet> arrived = new ArrayDeque<>();
    private boolean unreachable;
    private boolean closed;

    Datagrams(
            Node node,
            Scheduler scheduler,
            Machines machines,
            Traffic traffic,
            List<Datagrams> all) {
        this.node = node;
        this.scheduler = scheduler;
        this.machines = machines;
        this.traffic = traffic;
        this.all = all;
    }

    /// Where it is bound. Port 0: nowhere yet.
    public InetSocketAddress local() {
        return local;
    }

    /// The only address from which it takes packets; null: it takes all.
    public @Nullable InetSocketAddress peer() {
        return peer;
    }

    public void connect(@Nullable InetSocketAddress to) {
        peer = to;
    }

    /// Takes a port, or any free one.
    ///
    /// @param shared whether others may use the same port, as multicast receivers do
    public void bind(@Nullable InetSocketAddress at, boolean shared) throws BindException {
        InetSocketAddress wanted = at;
        if (at != null && at.getAddress().isMulticastAddress()) {
            wanted = new InetSocketAddress(Host.ANY, at.getPort());
        }
        Host here = node.host;
        local = machines.free(here, wanted, free -> !shared && isTaken(free));
        all.add(this);
        machines.owns(here, local.getPort());
    }

    private boolean isTaken(InetSocketAddress address) {
        return all.stream()
                .anyMatch(each -> each.isOn(node.host) && Host.overlap(each.local, address));
    }

    private boolean isOn(Host machine) {
        return node.host == machine;
    }

    public boolean isBound() {
        return local.getPort() != 0;
    }

    public void send(byte[] bytes, InetSocketAddress to) throws IOException {
        if (bytes.length > LARGEST) {
            throw new IOException("Message too long");
        }
        if (unreachable) {
            unreachable = false;
            throw new PortUnreachableException("Connection refused");
        }
        Host here = node.host;
        InetAddress from =
                local.getAddress().isAnyLocalAddress()
                        ? here.source(to.getAddress())
                        : local.getAddress();
        Packet packet = new Packet(bytes, new InetSocketAddress(from, local.getPort()));
        boolean many = isForMany(to);
        for (Host there : many ? machines.all() : machines.targets(here, to)) {
            Link link = machines.link(here, there);
            Message message = traffic.begin(here, local.getPort(), there, to.getPort());
            if (message != null) {
                message.add(bytes);
                message.trouble = link.isCut() ? Message.Trouble.DROPPED : Message.Trouble.NONE;
            }
            if (!link.isCut()) {
                // Not the node's own timer: what was sent arrives even if the sender crashes.
                scheduler.after(null, link.latency(), () -> deliver(packet, there, to, message));
            }
        }
    }

    private static boolean isForMany(InetSocketAddress to) {
        return to.getAddress().isMulticastAddress() || to.getAddress().equals(Host.BROADCAST);
    }

    private void deliver(
            Packet packet, Host there, InetSocketAddress to, @Nullable Message message) {
        boolean many = isForMany(to);
        boolean known = false;
        for (Datagrams each : List.copyOf(all)) {
            if (each.isOn(there) && each.takes(packet, to)) {
                each.arrives(packet);
                known = true;
                if (!many) {
                    break;
                }
            }
        }
        traffic.arrives(message, known);
        if (!known && peer != null && !many) {
            unreachable = true;
            waiters.wake();
        }
    }

    private boolean takes(Packet packet, InetSocketAddress to) {
        boolean wanted =
                isForMany(to)
                        ? local.getPort() == to.getPort()
                                && (groups.contains(to.getAddress())
                                        || to.getAddress().equals(Host.BROADCAST))
                        : Host.overlap(local, to);
        return wanted && (peer == null || peer.equals(packet.from));
    }

    private void arrives(Packet packet) {
        if (arrived.size() < WAITING) {
            arrived.add(packet);
            waiters.wake();
        }
    }

    /// Whether [#receive] need not be waited for.
    public boolean canRead() {
        return !arrived.isEmpty() || unreachable || closed;
    }

    /// The next packet, or null if none has arrived.
    public @Nullable Packet receive() throws PortUnreachableException {
        if (unreachable && arrived.isEmpty()) {
            unreachable = false;
            throw new PortUnreachableException("Connection refused");
        }
        return arrived.poll();
    }

    /// The next packet, which stays.
    public @Nullable Packet peek() {
        return arrived.peek();
    }

    public void close() {
        closed = true;
        all.remove(this);
        waiters.wake();
    }

    public boolean isClosed() {
        return closed;
    }
}
