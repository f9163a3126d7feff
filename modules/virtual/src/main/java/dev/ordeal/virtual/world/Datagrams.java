package dev.ordeal.virtual.world;

import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.virtual.world.Message.Trouble;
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

/// A UDP port. A packet arrives whole or not at all: a cut link, a full buffer and [a fault][MessageFaults] lose it, and no one is told.
public final class Datagrams {
    private static final int LARGEST = 65_507;
    private static final int WAITING = 1_000;

    /// A packet that has arrived.
    ///
    /// @param to the address at which it arrived
    /// @param wallNanos when it did, by the clock of that machine
    @SuppressWarnings("ArrayRecordComponent") // It is read once, and never compared.
    public record Packet(byte[] bytes, InetSocketAddress from, InetAddress to, long wallNanos) {}

    final Node node;
    private final Scheduler scheduler;
    private final Machines machines;
    private final Traffic traffic;
    private final MessageFaults faults;

    /// The bound sockets of all machines.
    private final List<Datagrams> all;

    private Binding binding = Binding.of(null);
    public final Waiters waiters = new Waiters();

    /// The multicast groups whose packets it gets.
    public final Set<InetAddress> groups = new HashSet<>();

    /// Whether its own machine gets what it sends to a group.
    public boolean hearsItself = true;

    private @Nullable InetSocketAddress peer;
    private final ArrayDeque<Packet> arrived = new ArrayDeque<>();

    /// Of the next packet that it sends; null: that is not held.
    private @Nullable Delay hold;

    private boolean unreachable;
    private boolean closed;

    Datagrams(
            Node node,
            Scheduler scheduler,
            Machines machines,
            Traffic traffic,
            MessageFaults faults,
            List<Datagrams> all) {
        this.node = node;
        this.scheduler = scheduler;
        this.machines = machines;
        this.traffic = traffic;
        this.faults = faults;
        this.all = all;
    }

    /// Where it is bound. Port 0: nowhere yet.
    public InetSocketAddress local() {
        return binding.at();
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
        try {
            bind(new Binding(Binding.of(at).at(), shared, false));
        } catch (CodedException e) {
            throw new BindException(e.getMessage());
        }
    }

    /// Takes a port, or any free one. A group stands for all addresses.
    public void bind(Binding wanted) throws CodedException {
        InetAddress address = wanted.at().getAddress();
        Binding own = wanted;
        if (address != null && address.isMulticastAddress()) {
            InetAddress any = Host.isIpv6(address) ? Host.ANY_6 : Host.ANY;
            own = wanted.movedTo(new InetSocketAddress(any, wanted.at().getPort()));
        }
        binding = machines.free(node.host, own, free -> !free.shared() && isTaken(free));
        all.add(this);
        machines.owns(node.host, local().getPort());
        node.host.hasWatchedDatagrams |= node.isWatched;
    }

    private boolean isTaken(Binding wanted) {
        return all.stream().anyMatch(each -> each.isOn(node.host) && each.binding.overlaps(wanted));
    }

    private boolean isOn(Host machine) {
        return node.host == machine;
    }

    public boolean isBound() {
        return local().getPort() != 0;
    }

    public void send(byte[] bytes, InetSocketAddress to) throws IOException {
        try {
            send(bytes, local().getAddress(), to);
        } catch (CodedException e) {
            throw e.code == ErrorCode.ECONNREFUSED
                    ? new PortUnreachableException(e.getMessage())
                    : new IOException(e.getMessage());
        }
    }

    /// Sends a packet from a chosen address.
    ///
    /// @param source one of the machine's addresses; `0.0.0.0` or `::` for the one that leads there
    public void send(byte[] bytes, InetAddress source, InetSocketAddress to) throws CodedException {
        Delay held = hold;
        hold = null;
        if (bytes.length > LARGEST) {
            throw new CodedException(ErrorCode.EMSGSIZE);
        }
        if (unreachable) {
            unreachable = false;
            throw new CodedException(ErrorCode.ECONNREFUSED);
        }
        Host here = node.host;
        InetSocketAddress from =
                new InetSocketAddress(
                        source.isAnyLocalAddress() ? here.source(to.getAddress()) : source,
                        local().getPort());
        boolean many = isForMany(to);
        for (Host there : many ? machines.all() : machines.targets(here, to)) {
            if (there == here && !hearsItself && to.getAddress().isMulticastAddress()) {
                continue;
            }
            new Transfer(bytes, from, there, to).begin(held);
        }
    }

    /// One packet on its way to one machine.
    private final class Transfer {
        private final byte[] bytes;
        private final InetSocketAddress from;
        private final Host there;
        private final InetSocketAddress to;
        private final Link link;

        Transfer(byte[] bytes, InetSocketAddress from, Host there, InetSocketAddress to) {
            this.bytes = bytes;
            this.from = from;
            this.there = there;
            this.to = to;
            link = machines.link(node.host, there);
        }

        void begin(@Nullable Delay held) {
            link.uses++;
            if (link.isCut()) {
                var _ = note(Trouble.DROPPED);
                return;
            }
            MessageFaults.Hit hit =
                    held == null
                            ? faults.hitOfDatagram(node.host, there, bytes)
                            : new MessageFaults.Hit(MessageRule.Effect.DELAY, held);
            if (hit == null) {
                carry(note(Trouble.NONE));
                return;
            }
            switch (hit.effect()) {
                case DELAY -> carryAfter(hit.delay(), note(Trouble.LATE));
                case LOSE -> note(Trouble.LOST);
                case REPEAT -> {
                    carry(note(Trouble.NONE));
                    carryAfter(hit.delay(), note(Trouble.REPEATED));
                }
            }
        }

        private @Nullable Message note(Trouble trouble) {
            Message message = traffic.begin(node.host, from.getPort(), there, to.getPort());
            if (message != null) {
                message.add(bytes);
                message.trouble = trouble;
            }
            return message;
        }

        private void carry(@Nullable Message message) {
            // Not the node's own timer: what was sent arrives even if the sender crashes.
            scheduler.after(null, link.latency(), () -> deliver(bytes, from, there, to, message));
        }

        /// The latency is drawn now, so that a late packet changes the latencies of no others.
        private void carryAfter(Delay delay, @Nullable Message message) {
            long nanos = link.latency();
            delay.then(() ->
                    scheduler.after(null, nanos, () -> deliver(bytes, from, there, to, message)));
        }
    }

    /// Holds back the next packet that it sends, until the result is ended.
    Delay holdNext() {
        hold = new Delay();
        return hold;
    }

    /// The event of a packet that is about to be sent; null if it stays on the machine, or is for no program.
    ///
    /// @param head the first bytes of the packet
    public @Nullable Event eventOfSending(InetSocketAddress to, byte[] head, int size) {
        String verb = Event.SEND;
        String receiver = "";
        if (!isForMany(to)) {
            Host there = machines.target(node.host, to);
            if (there == null || there == node.host) {
                return null;
            }
            if (!there.hasWatchedDatagrams) {
                if (all.stream().noneMatch(each -> each.isOn(there))) {
                    return null;
                }
                verb = Event.ANSWER;
            }
            receiver = there.name;
        }
        return new Event(
                scheduler.nanos(),
                node.name,
                verb + " " + Shapes.ofMessage(head, size),
                "",
                "",
                verb + " datagram " + Shapes.classOfMessage(head, size),
                receiver,
                false,
                null);
    }

    private static boolean isForMany(InetSocketAddress to) {
        return to.getAddress().isMulticastAddress() || to.getAddress().equals(Host.BROADCAST);
    }

    private void deliver(
            byte[] bytes,
            InetSocketAddress from,
            Host there,
            InetSocketAddress to,
            @Nullable Message message) {
        if (there.resolver != null && to.equals(Resolver.ADDRESS)) {
            there.resolver
                    .answerDatagram(bytes)
                    .ifPresent(answer ->
                            arrives(
                                    new Packet(
                                            answer,
                                            to,
                                            from.getAddress(),
                                            there.clock.wallNanos())));
            return;
        }
        Packet packet = new Packet(bytes, from, to.getAddress(), there.clock.wallNanos());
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
                        ? local().getPort() == to.getPort()
                                && (groups.contains(to.getAddress())
                                        || to.getAddress().equals(Host.BROADCAST))
                        : binding.overlaps(Binding.of(to));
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

    /// Whether a packet to its peer was refused, and nobody has heard of it yet.
    public boolean isRefused() {
        return unreachable;
    }

    /// Somebody has heard of it.
    public void forgetRefusal() {
        unreachable = false;
    }

    /// The next packet, or null if none has arrived.
    public @Nullable Packet receive() throws PortUnreachableException {
        if (unreachable && arrived.isEmpty()) {
            unreachable = false;
            throw new PortUnreachableException(ErrorCode.ECONNREFUSED.message);
        }
        return arrived.poll();
    }

    /// The next packet, which stays.
    public @Nullable Packet peek() {
        return arrived.peek();
    }

    /// Forgets the next packet.
    public void drop() {
        arrived.poll();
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
