package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.helper.HelperLinks;
import dev.ordeal.nemesis.helper.SentTraffic;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/// The machines of a run, and the network between them. Their helpers send each other the nodes' packets as UDP datagrams, directly
/// from host to host; see `tunnel.c`. Thread-safe.
final class TunnelNetwork implements HelperLinks.Topology {
    private static final Duration PING_WAIT = Duration.ofSeconds(1);

    /// A firewall drops the first datagrams, until its own host has sent some to their sender.
    private static final int PING_ATTEMPTS = 5;

    /// How often packets of all sizes are tried, since a network may lose some by chance.
    private static final int SIZE_ROUNDS = 3;

    /// The size of packets where all paths carry them; the same as in `tunnel.c`.
    private static final int LARGEST_MTU = 1340;

    final HelperLinks links = new HelperLinks(this);

    private final long key = new SecureRandom().nextLong(1, Long.MAX_VALUE);
    private final Map<NodeId, Member> members = new ConcurrentSkipListMap<>();
    private final Map<Link, Long> roundTripNanos = new ConcurrentHashMap<>();

    /// The largest packet that all paths between the machines carry.
    private final AtomicInteger mtu = new AtomicInteger(LARGEST_MTU);

    /// A machine, with what its helper was last told. Its lock guards both.
    private static final class Member {
        final Machine machine;
        final SentTraffic traffic = new SentTraffic();
        String impairments = "";

        /// Whether it and the earlier machines know each other.
        volatile boolean isConnected;

        Member(Machine machine) {
            this.machine = machine;
        }
    }

    /// Builds the machine of a node, and connects it to those that exist.
    ///
    /// @param image see [Machine#Machine]
    /// @throws ClusterException if the host cannot build it, or cannot exchange datagrams with another host
    synchronized Machine add(NodeId node, RemoteHost host, int number, Optional<Path> image) {
        Machine machine =
                host.attempt(
                        "make the namespaces of a node",
                        () -> new Machine(host, number, node.name(), image, key));
        List<NodeId> others = List.copyOf(members.keySet());
        Member member = new Member(machine);
        members.put(node, member);
        try {
            Hosts.runInParallel(
                    others,
                    other ->
                            host.attempt(
                                    "connect a node to the others",
                                    () -> connect(new Link(node, other))));
            Hosts.runInParallel(List.copyOf(members.keySet()), this::applyMtu);
            member.isConnected = true;
            return machine;
        } catch (ClusterException e) {
            members.remove(node);
            throw e;
        }
    }

    private void applyMtu(NodeId node) {
        Machine machine = machine(node);
        machine.host.attempt(
                "set the size of packets", () -> machine.helper.ask("mtu " + mtu.get()));
    }

    /// Returns the size of the packets that the nodes send.
    int mtu() {
        return mtu.get();
    }

    /// Returns the largest packet that gets from one machine to another and back.
    private static int findPathMtu(Machine from, Machine to) throws IOException {
        int largest = 0;
        for (int round = 0; round <= SIZE_ROUNDS && largest < LARGEST_MTU; round++) {
            largest = Integer.parseInt(from.helper.ask("sizes " + to.number));
            var _ = flush(from, to);
        }
        if (largest == 0) {
            throw new ClusterException(
                    "the network between the hosts %s and %s carries only UDP datagrams of less than 550 bytes: raise its MTU"
                            .formatted(from.host.name(), to.host.name()));
        }
        return largest;
    }

    /// Tells both ends of a link where the other is, finds out how large its packets can be, and returns the time of a ping.
    private long connect(Link link) throws IOException {
        Machine from = machine(link.from());
        Machine to = machine(link.to());
        introduce(from, to);
        introduce(to, from);
        for (int attempt = 0; attempt < PING_ATTEMPTS; attempt++) {
            long beganNanos = System.nanoTime();
            if (flush(from, to)) {
                long tookNanos = System.nanoTime() - beganNanos;
                roundTripNanos.put(link, tookNanos);
                roundTripNanos.put(link.reverse(), tookNanos);
                mtu.accumulateAndGet(findPathMtu(from, to), Math::min);
                return tookNanos;
            }
        }
        throw new ClusterException(
                "the hosts %s (%s, port %s) and %s (%s, port %s) cannot exchange UDP datagrams: let their firewalls pass the UDP ports 27600 to 27699, or give the right addresses, as in --hosts %s=ADDRESS"
                        .formatted(
                                from.host.name(),
                                from.host.findAddress(),
                                from.tunnelPort,
                                to.host.name(),
                                to.host.findAddress(),
                                to.tunnelPort,
                                from.host.name()));
    }

    private static void introduce(Machine to, Machine peer) throws IOException {
        String address = to.host.equals(peer.host) ? "127.0.0.1" : peer.host.findAddress();
        to.helper.ask(
                "peer %s %s %s"
                        .formatted(peer.number, IpAddresses.toHex(address), peer.tunnelPort));
    }

    /// Whether the receiver's helper answers a ping in time. The ping follows all earlier packets, and no fault hits it.
    private static boolean flush(Machine from, Machine to) throws IOException {
        return from.helper.ask("flush " + to.number, PING_WAIT).isPresent();
    }

    /// Returns the links between machines on different hosts.
    List<Link> listLinksBetweenHosts() {
        Map<NodeId, Member> connected = new TreeMap<>(members);
        connected.values().removeIf(member -> !member.isConnected);
        List<Link> found = new ArrayList<>();
        connected.forEach((from, sender) ->
                connected.forEach((to, receiver) -> {
                    if (!sender.machine.host.equals(receiver.machine.host)) {
                        found.add(new Link(from, to));
                    }
                }));
        return found;
    }

    /// Returns for how long no keepalive has arrived over a link. They pass all of our faults, so a silence is the network's own.
    long measureSilenceNanos(Link link) throws IOException {
        return Long.parseLong(
                machine(link.to()).helper.ask("silence " + machine(link.from()).number));
    }

    boolean contains(NodeId node) {
        return members.containsKey(node);
    }

    Machine machine(NodeId node) {
        Member member = members.get(node);
        if (member == null) {
            throw new IllegalStateException(node + " has no machine");
        }
        return member.machine;
    }

    long usualRoundTripNanos(Link link) {
        return roundTripNanos.getOrDefault(link, 0L);
    }

    @Override
    public HelperLinks.Ends findEnds(Link link) throws IOException {
        if (!contains(link.from()) || !contains(link.to())) {
            throw new IOException("one of its nodes does not exist yet");
        }
        Machine from = machine(link.from());
        Machine to = machine(link.to());
        return new HelperLinks.Ends(
                from.helper,
                from.number,
                to.helper,
                List.of(to.hexAddress() + " 0 " + to.probePort));
    }

    @Override
    public void awaitDelivery(Link link) throws IOException {
        var _ = flush(machine(link.from()), machine(link.to()));
    }

    /// Gives the helper of a node the faults that [#links] has for its outgoing links.
    void applyFaults(NodeId node) throws IOException {
        Member member = Objects.requireNonNull(members.get(node));
        synchronized (member) {
            StringBuilder wanted = new StringBuilder();
            Map<String, NodeId> peers = new HashMap<>();
            for (NodeId other : members.keySet()) {
                if (!other.equals(node)) {
                    String address = machine(other).hexAddress();
                    String impairment = links.formatImpairment(new Link(node, other));
                    wanted.append(impairment.isEmpty() ? "" : " " + address + " 0 " + impairment);
                    peers.put(address, other);
                }
            }
            member.traffic.watch(member.machine.helper, peers);
            if (!member.impairments.contentEquals(wanted)) {
                member.impairments = "unknown";
                member.machine.helper.ask("links" + wanted);
                member.impairments = wanted.toString();
            }
        }
    }

    /// See [dev.ordeal.nemesis.cluster.NodeHost#traffic].
    Map<NodeId, Long> countTraffic(NodeId from) {
        Member member = Objects.requireNonNull(members.get(from));
        synchronized (member) {
            return member.traffic.counts(member.machine.helper);
        }
    }
}
