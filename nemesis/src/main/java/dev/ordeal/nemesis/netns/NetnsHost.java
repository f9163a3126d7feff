package dev.ordeal.nemesis.netns;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.ProcessMark;
import dev.ordeal.nemesis.cluster.logs.AssertingShell;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.process.Doors;
import dev.ordeal.nemesis.process.LocalHost;
import dev.ordeal.nemesis.process.LocalProgram;
import dev.ordeal.nemesis.process.ProcessClocks;
import dev.ordeal.nemesis.process.Splice;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Shell;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs nodes as processes in a [PrivateNetwork], each with its own address and the usual ports. The packet filter of the receiving node
/// cuts a link. Clients reach a node through [Doors] on this machine's loopback.
final class NetnsHost extends LocalHost {
    private static final String SUBNET = "10.0.0.";
    private static final String HUB = SUBNET + "254";

    /// The time for packets to arrive after their delay.
    private static final long MARGIN_NANOS = 50_000_000;

    /// The address of every node in the private network.
    private final SortedMap<NodeId, SortedMap<String, Address>> addresses =
            new ConcurrentSkipListMap<>();

    private final Map<NodeId, String> ips = new ConcurrentHashMap<>();
    private final Map<NodeId, Doors> doors = new ConcurrentHashMap<>();

    /// The nodes whose namespaces exist.
    private final Set<NodeId> machines = ConcurrentHashMap.newKeySet();

    private volatile @Nullable PrivateNetwork network;

    /// Held while packets are sent and counted.
    private final ReentrantLock counting = new ReentrantLock();

    private Set<Link> cut = Set.of();
    private LinkTrouble trouble = LinkTrouble.of(List.of());

    /// What the programs of [#reachLinks()] were last told, by their commands.
    private final Map<String, String> told = new HashMap<>();

    NetnsHost(ClusterSpec spec) {
        super(spec);
        spec.ids().forEach(this::place);
    }

    private void place(NodeId node) {
        ips.put(node, SUBNET + (ips.size() + 1));
        addresses.put(node, ports(node, ip(node)));
        publish(node);
    }

    @Override
    public void prepare() {
        network = PrivateNetwork.open(HUB, spec.directory());
    }

    @Override
    public void prepare(NodeId node) {
        if (!addresses.containsKey(node)) {
            place(node);
        }
        makeDirectory(node);
        network().add(node.name(), ip(node), services.alias(node).orElse(""));
        machines.add(node);
        mapForClients(node, ip(node));
        reachLinks();
    }

    private PrivateNetwork network() {
        PrivateNetwork open = network;
        if (open == null) {
            throw new IllegalStateException("the cluster is not open");
        }
        return open;
    }

    private String ip(NodeId node) {
        return Objects.requireNonNull(ips.get(node));
    }

    @Override
    public Placement inside(NodeId node) {
        return placement(node, addresses, addresses.get(node), directory(node), null);
    }

    @Override
    public Placement seenByCommands(NodeId node) {
        return inside(node);
    }

    @Override
    public Shell shell(NodeId node) {
        return new LocalShell(job -> network().on(node.name(), job.directory(), job.command()));
    }

    @Override
    public Shell clientShell() {
        Shell atHub = new LocalShell(job -> network().atHub(job.directory(), job.command()));
        return new AssertingShell(atHub, spec.directory());
    }

    @Override
    public void start(NodeId node) {
        start(node, Map.of());
        Map<Address, Doors.Target> targets = new HashMap<>();
        findClientRoutes(node)
                .forEach((door, port) ->
                        targets.put(door, new RelayedPort(network().relay(), port)));
        doors.put(node, new Doors(targets, () -> life(node) != Life.DEAD));
    }

    private record RelayedPort(Path relay, Address port) implements Doors.Target {
        @Override
        public void requireListener() throws IOException {
            Splice.close(Relay.connect(relay, port));
        }

        @Override
        public void serve(SocketChannel client) throws IOException {
            Splice.run(client, Relay.connect(relay, port));
        }
    }

    /// Starts a process in the network, where `nsenter` reports its id. Its files in memory disappear with the network.
    @Override
    protected LocalProgram start(NodeId node, ProcessBuilder builder, ProcessMark mark)
            throws IOException {
        List<String> there = network().on(node.name(), directory(node), builder.command());
        // All of it: the shells on the way would take a signal to this tool for one to the node.
        Process entered = builder.command(Command.detached(there)).start();
        return new LocalProgram(entered, PrivateNetwork.program(entered), mark);
    }

    @Override
    public void kill(NodeId node) {
        super.kill(node);
        closeDoors(node);
    }

    private void closeDoors(NodeId node) {
        Doors open = doors.remove(node);
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void cut(Set<Link> links) {
        cut = Set.copyOf(links);
        reachLinks();
    }

    /// The abilities of this machine's kernel, asked once.
    private static final class Kernel {
        static final Set<Control> IMPAIRMENTS = impairments();
        static final List<String> UNSHARE = PrivateNetwork.unshare();

        private static Set<Control> impairments() {
            Set<Control> impairments = EnumSet.of(Control.LOSE, Control.NO_ROUTE);
            if (PrivateNetwork.canThrottle()) {
                impairments.add(Control.THROTTLE);
            }
            if (PrivateNetwork.canDelay()) {
                impairments.addAll(Set.of(Control.DELAY, Control.REORDER));
            }
            return impairments;
        }
    }

    @Override
    protected Optional<String> whyNoShifts() {
        return ProcessClocks.whyNot(Kernel.UNSHARE);
    }

    @Override
    public Set<Control> impairments() {
        return Kernel.IMPAIRMENTS;
    }

    /// Tells the hub which links have changed, and sends it their packets.
    @Override
    public void impair(LinkTrouble now) {
        for (Link link : now.detoured()) {
            long nanos = now.lateNanos(link);
            boolean mixed = now.reordered().contains(link);
            if (nanos != trouble.lateNanos(link) || mixed != trouble.reordered().contains(link)) {
                network().slowDown(ip(link.from()), ip(link.to()), nanos, mixed);
            }
        }
        trouble = now;
        reachLinks();
    }

    /// Gives each machine exactly the rules, queues and routes that it needs. What waits in an old queue is lost, and TCP repeats it.
    private void reachLinks() {
        change(
                this::rules,
                "iptables-restore -w --noflush",
                "*filter\n:ORDEAL - [0:0]\n%sCOMMIT\n");
        change(this::queues, "sh -e", "tc qdisc del dev eth0 root 2>/dev/null || true\n%s");
        change(this::routes, "ip -batch -", "route flush proto 100\n%s");
    }

    /// Runs a program on each machine whose text is no longer the current one. Its input has the text at `%s`.
    private void change(Function<NodeId, String> wanted, String program, String input) {
        StringBuilder script = new StringBuilder();
        for (NodeId node : addresses.keySet()) {
            String text = wanted.apply(node);
            String command = on(node, program + " <<END");
            if (!text.equals(told.getOrDefault(command, ""))) {
                script.append(command).append(input.formatted(text)).append("END\n");
                told.put(command, text);
            }
        }
        if (!script.isEmpty()) {
            network().script(script.toString());
        }
    }

    private String rules(NodeId node) {
        return addresses.keySet().stream()
                .filter(from -> !from.equals(node))
                .map(from -> rule(new Link(from, node)))
                .collect(joining());
    }

    private String rule(Link link) {
        String source = "-A ORDEAL -s " + ip(link.from());
        if (cut.contains(link)) {
            return source + " -j DROP\n";
        }
        Double lost = trouble.lost().get(link);
        return lost == null
                ? ""
                : source
                        + " -m statistic --mode random --probability "
                        + decimal(lost)
                        + " -j DROP\n";
    }

    /// The queues for packets that this node sends to others: one for each throttled link.
    private String queues(NodeId node) {
        StringBuilder queues = new StringBuilder();
        int number = 1;
        for (Map.Entry<Link, Long> throttled : trouble.bytesPerSecond().entrySet()) {
            Link link = throttled.getKey();
            if (link.from().equals(node)) {
                number++;
                // To tc, bps are bytes a second, and numbers of queues are hexadecimal.
                queues.append(
                        String.format(
                                Locale.ROOT,
                                """
                                tc class add dev eth0 parent 1: classid 1:%1$x htb rate %2$sbps burst 600 cburst 600
                                tc filter add dev eth0 parent 1: protocol ip u32 match ip dst %3$s/32 flowid 1:%1$x
                                """,
                                number,
                                throttled.getValue(),
                                ip(link.to())));
            }
        }
        return queues.isEmpty() ? "" : "tc qdisc add dev eth0 root handle 1: htb\n" + queues;
    }

    /// The packets of slow and reordered links go by way of the hub, which delays them. Unreachable nodes have no route.
    private String routes(NodeId node) {
        return Stream.concat(trouble.detoured().stream(), cut.stream().filter(this::hasNoRoute))
                .distinct()
                .filter(link -> link.from().equals(node))
                .map(link ->
                        hasNoRoute(link)
                                ? "route add unreachable " + ip(link.to()) + " proto 100\n"
                                : "route add " + ip(link.to()) + " via " + HUB + " proto 100\n")
                .sorted()
                .collect(joining());
    }

    /// No packet leaves the sender of such a link, so none can be counted.
    private boolean hasNoRoute(Link link) {
        return cut.contains(link) && trouble.unreachable().contains(link);
    }

    /// Connects to a port where nobody listens. The receiver's kernel refuses that, without help of the nodes.
    @Override
    public boolean reaches(Link link, Duration timeout) {
        String wait = decimal(timeout.toNanos() / 1e9);
        int port = PrivateNetwork.COUNTED_PORT;
        String connect =
                "LC_ALL=C nsenter --net=%s.net timeout %s bash -c 'echo > /dev/tcp/%s/%s' 2>&1 || true"
                        .formatted(link.from(), wait, ip(link.to()), port);
        return network().script(connect).contains("refused");
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.3f", number);
    }

    /// Runs a command on the machine of a node.
    private static String on(NodeId node, String command) {
        return "nsenter --net=" + node + ".net " + command + "\n";
    }

    /// Sends packets that no program receives. The receiver's packet filter counts them after the rules of its links.
    @Override
    public Optional<Map<Link, Integer>> arrivals(Set<Link> links, int packets) {
        String count = printCounters(links.stream().map(Link::to).distinct());
        String each =
                "for ((i = 0; i < "
                        + packets
                        + "; i++)); do echo > /dev/udp/$to/"
                        + PrivateNetwork.COUNTED_PORT
                        + " || true; done 2>/dev/null";
        StringBuilder send = new StringBuilder();
        links.stream()
                .collect(groupingBy(Link::from, mapping(link -> ip(link.to()), joining(" "))))
                .forEach((from, to) ->
                        send.append(
                                on(from, "bash -c 'for to in " + to + "; do " + each + "; done'")));
        long slowest = links.stream().mapToLong(trouble::lateNanos).max().orElse(0);
        if (slowest > 0 || !trouble.reordered().isEmpty()) {
            send.append("sleep " + decimal((slowest + MARGIN_NANOS) / 1e9) + "\n");
        }
        String said;
        counting.lock();
        try {
            said = network().script(count + "echo =\n" + send + count);
        } finally {
            counting.unlock();
        }
        int middle = said.indexOf("\n=\n");
        Map<Link, Integer> arrived = new TreeMap<>();
        for (Link link : links) {
            arrived.put(
                    link,
                    (int)
                            (counted(said.substring(middle), "COUNTED", link).orElseThrow()
                                    - counted(said.substring(0, middle), "COUNTED", link)
                                            .orElseThrow()));
        }
        return Optional.of(arrived);
    }

    @Override
    public Optional<Map<Link, Long>> traffic() {
        List<NodeId> nodes = List.copyOf(machines);
        String counters = network().script(printCounters(nodes.stream()));
        Map<Link, Long> packets = new TreeMap<>();
        for (NodeId from : nodes) {
            nodes.stream()
                    .filter(to -> !to.equals(from))
                    .map(to -> new Link(from, to))
                    .filter(link -> !hasNoRoute(link))
                    .forEach(link ->
                            counted(counters, "USED", link)
                                    .ifPresent(count -> packets.put(link, count)));
        }
        return Optional.of(packets);
    }

    private static String printCounters(Stream<NodeId> nodes) {
        return nodes.map(node -> "echo " + node + "\n" + on(node, "iptables-save -c -t filter"))
                .collect(joining());
    }

    /// Reads the output of `iptables-save`, after the name of each machine: `[60:1740] -A COUNTED -s 10.0.0.1/32 …`.
    private Optional<Long> counted(String said, String chain, Link link) {
        return ("\n" + said)
                .split("\n" + link.to() + "\n", 2)[1]
                .lines()
                .filter(line -> line.contains("-A " + chain + " -s " + ip(link.from()) + "/32 "))
                .findFirst()
                .map(line -> Long.parseLong(line.substring(1, line.indexOf(':'))));
    }

    @Override
    public void close() {
        super.close();
        Set.copyOf(doors.keySet()).forEach(this::closeDoors);
        PrivateNetwork open = network;
        if (open != null) {
            open.close();
        }
    }
}
