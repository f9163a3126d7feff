package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.MessageControl;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.TcpControl;
import dev.ordeal.nemesis.cluster.ToolLog;
import dev.ordeal.nemesis.cluster.live.PublishedHost;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ClockReading;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.NodeEvidence;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.nemesis.system.WallClocks;
import dev.ordeal.virtual.agent.Simulation;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.DiskLog;
import dev.ordeal.virtual.world.MachineClock;
import dev.ordeal.virtual.world.Network;
import dev.ordeal.virtual.world.Node;
import dev.ordeal.virtual.world.Traffic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/// Nodes on the simulated machines of the simulation that this code runs in.
abstract class VirtualHost extends PublishedHost<Program> {
    private static final int FIRST_PORT = 20_000;

    /// What [NodeEvidence] names.
    private static final List<String> EVIDENCE = List.of("applied.jsonl", "events.jsonl");

    /// In the folder of all nodes. The report draws its diagram from it.
    private static final String MESSAGES = "messages.jsonl";

    /// Files with assertions are read at least this often.
    private static final Duration MAX_WITHOUT_LOOK = Duration.ofSeconds(2);

    private static final String REQUESTS = "requests.jsonl";

    /// The nodes that have lost power, or whose disks were full or have failed.
    final Set<NodeId> withDiskFault = new ConcurrentSkipListSet<>();

    private final LinuxCluster.Addresses addresses;
    private Set<Link> cut = Set.of();
    private Set<Link> unreachable = Set.of();
    private Map<Link, Long> late = Map.of();
    private Map<NodeId, Double> reset = Map.of();
    private final TcpControl tcp = new VirtualTcp(this);
    private final VirtualMessages messages;
    private boolean closed;

    /// The programs whose end has not yet woken [#awaitNews].
    private final List<Program> living = new ArrayList<>();

    VirtualHost(ClusterSpec spec, LinuxCluster.Addresses addresses) {
        super(spec);
        this.addresses = addresses;
        this.messages = new VirtualMessages(spec);
        for (TestedSystem version : spec.systems()) {
            if (version instanceof FromImages system && ProgramWithStreams.isNeeded()) {
                ContainerNetwork.fixAddresses(system, simulation().world.net);
            }
        }
        spec.ids().forEach(this::place);
    }

    /// Gives a node its addresses: the same in every run, because the same seed must give the same run.
    private void place(NodeId node) {
        if (ProgramWithStreams.isNeeded()) {
            services.alias(node)
                    .ifPresent(
                            alias -> simulation().world.net.host(node.name()).aliases.add(alias));
        }
        if (addresses == LinuxCluster.Addresses.LOOPBACK && !services.areNamed()) {
            placeOnLoopback(node);
            return;
        }
        // Outside of a simulation nobody connects to the nodes.
        String ip =
                ProgramWithStreams.isNeeded()
                        ? simulation().world.net.host(node.name()).address.getHostAddress()
                        : "127.0.0.1";
        published.put(node, ports(node, ip));
    }

    /// Starts the program of a node, whose files are written.
    abstract Program start(NodeId node, Launch launch, Path log);

    @Override
    public void prepare(NodeId added) {
        if (!published.containsKey(added)) {
            place(added);
        }
        makeDirectory(added);
    }

    @Override
    public final synchronized void start(NodeId node) {
        if (closed) {
            throw new IllegalStateException(node + " cannot be started: the cluster is closed");
        }
        simulation().world.net.traffic.record();
        Launch launch = launch(node);
        started.put(node, start(node, launch, directory(node).resolve("node.log")));
        living.add(program(node));
        // A loss of power takes data, and not what the judge is to read.
        Assertions.FILES.forEach(file -> spares(node, file));
        if (spec.system() instanceof NodeEvidence) {
            EVIDENCE.forEach(file -> spares(node, file));
        }
        reachLinks();
    }

    private void spares(NodeId node, String file) {
        machine(node).disk.spare(directory(node).resolve(file).toAbsolutePath().normalize());
    }

    /// Gives a node ports of its own at 127.0.0.1, as it has among the processes of one machine.
    private void placeOnLoopback(NodeId node) {
        SortedMap<String, Address> own = new TreeMap<>();
        for (TestedSystem.Port port : services.of(node).ports()) {
            int number = FIRST_PORT + 10 * published.size() + own.size();
            own.put(port.name(), new Address("127.0.0.1", number));
        }
        published.put(node, own);
    }

    static Simulation simulation() {
        return Objects.requireNonNull(Simulation.here(), "outside of a simulation");
    }

    @Override
    public void kill(NodeId node) {
        program(node).kill();
    }

    Program program(NodeId node) {
        return started(node);
    }

    Node machine(NodeId node) {
        return program(node).process();
    }

    Set<NodeId> started() {
        return Set.copyOf(started.keySet());
    }

    /// The disk is synced first, so that a later power failure brings nothing back.
    @Override
    public int wipe(NodeId node) {
        Disk disk = machine(node).disk;
        return Machine.outside(() -> {
            disk.sync();
            int files = ClusterException.attempt("wipe " + node, () -> super.wipe(node));
            disk.forgetDeletedFiles();
            return files;
        });
    }

    @Override
    public void sendStopSignal(NodeId node) {
        program(node).signal(spec.systemOf(node).gracefulStop(node).signal());
    }

    @Override
    public void pause(NodeId node) {
        program(node).pause(true);
    }

    @Override
    public void resume(NodeId node) {
        program(node).pause(false);
    }

    @Override
    public synchronized void cut(Set<Link> links) {
        cut = Set.copyOf(links);
        reachLinks();
    }

    private void reachLinks() {
        Network net = simulation().world.net;
        started.forEach(
                (node, program) -> net.reset(program.process(), reset.getOrDefault(node, 0.0)));
        started.forEach((from, one) ->
                started.forEach((to, other) -> {
                    if (!from.equals(to)) {
                        Link link = new Link(from, to);
                        Duration delay = Duration.ofNanos(late.getOrDefault(link, 0L));
                        net.cutOne(one.process(), other.process(), cut.contains(link));
                        net.delay(one.process(), other.process(), delay);
                        net.setUnreachable(
                                one.process(), other.process(), unreachable.contains(link));
                    }
                }));
    }

    @Override
    public Optional<Map<Link, Long>> traffic() {
        Network net = simulation().world.net;
        Map<Link, Long> uses = new TreeMap<>();
        for (Link link : Link.among(started.keySet())) {
            uses.put(link, net.uses(machine(link.from()), machine(link.to())));
        }
        return Optional.of(uses);
    }

    @Override
    public Optional<TcpControl> tcp() {
        return Optional.of(tcp);
    }

    @Override
    public Optional<MessageControl> messages() {
        return Optional.of(messages);
    }

    @Override
    public Set<Control> impairments() {
        Set<Control> controls =
                EnumSet.of(
                        Control.DELAY,
                        Control.RESET,
                        Control.DELAY_MESSAGES,
                        Control.LOSE,
                        Control.NO_ROUTE,
                        Control.REORDER);
        if (messages.repeatsDatagrams()) {
            controls.add(Control.REPEAT);
        }
        return controls;
    }

    @Override
    public synchronized void impair(LinkTrouble trouble) {
        late = Map.copyOf(trouble.lateNanos());
        reset = Map.copyOf(trouble.reset());
        unreachable = Set.copyOf(trouble.unreachable());
        reachLinks();
    }

    @Override
    public synchronized int resets(NodeId node) {
        return started.containsKey(node) ? simulation().world.net.resets(machine(node)) : 0;
    }

    @Override
    public Optional<String> whyNoDisks() {
        return Optional.empty();
    }

    @Override
    public NodeDisks disks(Path directory) {
        return new VirtualDisks(this);
    }

    /// Before a node starts for the first time, its clock is right.
    @Override
    public synchronized void setClock(NodeId node, long aheadNanos, double rate) {
        if (started.containsKey(node)) {
            machine(node).clock.ahead(Duration.ofNanos(aheadNanos));
        }
    }

    /// Those of the simulated machines, whatever runs there.
    @Override
    public Optional<WallClocks> wallClocks(TestedSystem system) {
        return Optional.of((placement, timeout) -> {
            MachineClock clock = machine(placement.id()).clock;
            return new ClockReading(clock.wallNanos(), clock.monotonicNanos());
        });
    }

    @Override
    public synchronized Life life(NodeId node) {
        Program program = started.get(node);
        return program == null ? Life.DEAD : program.life();
    }

    @Override
    public String process(NodeId node) {
        return "simulated process " + node;
    }

    @Override
    public String exit(NodeId node) {
        return program(node).exit();
    }

    @Override
    public void awaitNews() throws InterruptedException {
        CountDownLatch news = new CountDownLatch(1);
        IdlePolling.when(this::takeNews, watchInterval(), MAX_WITHOUT_LOOK, news::countDown);
        news.await();
    }

    private boolean takeNews() {
        return living.removeIf(Program::isOver)
                || living.stream().anyMatch(Program::hasUnwrittenLines);
    }

    @Override
    public boolean timesLogs() {
        return true;
    }

    @Override
    public synchronized void fetchLog(NodeId node, boolean all) {
        Program program = started.get(node);
        if (program != null) {
            program.writeLog();
        }
    }

    @Override
    public synchronized List<String> unfinishedLines(NodeId node) {
        Program program = started.get(node);
        return program == null ? List.of() : program.unfinishedLines();
    }

    @Override
    public void runOutside(Runnable task) {
        var _ = Machine.outside(Executors.callable(task, true));
    }

    /// The simulation does to every connection what it was told, so this asks what that was, and takes as long.
    @Override
    public boolean reaches(Link link, Duration timeout) {
        long nanos;
        boolean open;
        synchronized (this) {
            nanos = late.getOrDefault(link, 0L) + late.getOrDefault(link.reverse(), 0L);
            Node from = program(link.from()).process();
            Node to = program(link.to()).process();
            open =
                    simulation().world.net.isOpen(from, to)
                            && simulation().world.net.isOpen(to, from);
        }
        LockSupport.parkNanos(Math.min(nanos, timeout.toNanos()));
        return open && nanos <= timeout.toNanos();
    }

    @Override
    public synchronized void close() {
        closed = true;
        started.values().forEach(Program::kill);
        if (!started.isEmpty()) {
            writeMessages();
            started.keySet().forEach(this::writeDiskLog);
        }
    }

    private void writeDiskLog(NodeId node) {
        DiskLog log = machine(node).disk.log;
        Path file = directory(node).resolve("disk.jsonl").toAbsolutePath();
        Path _ =
                Machine.outside(() -> {
                    log.write(file);
                    return file;
                });
    }

    private void writeMessages() {
        Traffic traffic = simulation().world.net.traffic;
        Path file = spec.directory().resolve(MESSAGES).toAbsolutePath();
        Path _ =
                Machine.outside(() -> {
                    traffic.write(file);
                    traffic.writeRequests(file.resolveSibling(REQUESTS));
                    return file;
                });
    }

    /// The nodes run in another process, so this is how they start at first. The record's inputs have the inherited variables.
    @Override
    public final ClusterSetup describeSetup() {
        Map<NodeId, List<Launch>> launches = new TreeMap<>();
        for (NodeId node : spec.ids()) {
            try {
                launches.put(node, List.of(spec.systemOf(node).launch(inside(node))));
            } catch (RuntimeException e) {
                // A launch may need the output of an earlier node, or belong to the other version.
                new ToolLog(VirtualHost.class)
                        .warn("the launch of " + node + " is not recorded", e);
            }
        }
        return new ClusterSetup(launches, Map.of(), Set.of());
    }
}
