package dev.ordeal.nemesis.ssh;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Incident.Kind;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.cluster.KeptData;
import dev.ordeal.nemesis.cluster.LinkTrouble;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.cluster.live.PublishedHost;
import dev.ordeal.nemesis.cluster.logs.AssertingShell;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.helper.HelperLinks;
import dev.ordeal.nemesis.helper.HelperProgram;
import dev.ordeal.nemesis.helper.ShiftedClocks;
import dev.ordeal.nemesis.process.Doors;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.WallClocks;
import dev.ordeal.nemesis.transfer.DirectoryCopy;
import dev.ordeal.nemesis.transfer.FileServer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Runs nodes on other hosts, which get them in turn. Each node has a [Machine] there, with an address of its own and the usual ports.
/// Clients reach it through [Doors] on this machine's loopback.
final class SshHost extends PublishedHost<RemoteProgram> {
    /// The machine for test commands, which no fault hits.
    private static final NodeId CLIENTS = new NodeId(Services.CLIENTS);

    private static final int CLIENTS_NUMBER = 254;
    private static final Duration FAREWELL = Duration.ofSeconds(2);

    /// How long the copy of a log may stay behind. It is less than `progress` allows, because a log that fills the connection also
    /// delays the clients.
    private static final Duration LOG_LIMIT = Duration.ofSeconds(30);

    /// How long a routine look at a log may take. The next one goes on from there.
    private static final Duration LOG_SLICE = Duration.ofSeconds(1);

    private final Incidents incidents = new Incidents();
    private final Hosts hosts;
    private final TunnelNetwork network = new TunnelNetwork();
    private final HostWatch watch = new HostWatch(network, incidents);
    private final ShiftedClocks clocks = new ShiftedClocks();

    /// The last byte of each node's address, from 1.
    private final Map<NodeId, Integer> numbers = new ConcurrentSkipListMap<>();

    private final Map<NodeId, Site> sites = new ConcurrentSkipListMap<>();
    private final Map<NodeId, Doors> doors = new ConcurrentHashMap<>();

    /// The variables of each node's last launch, which its commands get too.
    private final Map<NodeId, Map<String, String>> variables = new ConcurrentHashMap<>();

    /// Since when the copy of a node's log has not caught up with the log.
    private final Map<NodeId, Long> behindSinceNanos = new ConcurrentHashMap<>();

    /// The nodes whose log has missed its deadline, and is not fetched any more.
    private final Set<NodeId> lagging = ConcurrentHashMap.newKeySet();

    private volatile List<Installation> installations = List.of();
    private volatile boolean runsInImage;
    private volatile boolean isHurried;
    private volatile boolean limitsData;
    private volatile boolean closed;
    private @Nullable Site clientSite;

    /// A machine, and its directory on the host.
    private record Site(
            Machine machine,
            Installation installation,
            Path directory,
            FileServer server,
            DirectoryCopy files) {}

    SshHost(ClusterSpec spec) {
        super(spec);
        hosts =
                new Hosts(
                        (lastHeardNanos, sentence) ->
                                incidents.report(Kind.HOST_LOST, lastHeardNanos, sentence),
                        spec.notes());
        spec.ids().forEach(this::place);
    }

    private void place(NodeId node) {
        numbers.putIfAbsent(node, numbers.size() + 1);
        publish(node);
    }

    private int numberOf(NodeId node) {
        return Objects.requireNonNull(numbers.get(node));
    }

    private Installation installationOf(NodeId node) {
        return installations.get((numberOf(node) - 1) % installations.size());
    }

    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(incidents);
    }

    /// The nodes' data, which may take minutes to fetch, is then left out.
    @Override
    public void hurry() {
        isHurried = true;
    }

    @Override
    public void limitKeptData() {
        limitsData = true;
    }

    @Override
    protected Set<String> listInheritedVariables() {
        return installations.stream()
                .flatMap(installation -> installation.inheritedVariables().keySet().stream())
                .collect(Collectors.toSet());
    }

    @Override
    public boolean runsLocalPrograms() {
        return false;
    }

    @Override
    protected boolean runsInImage() {
        return runsInImage;
    }

    @Override
    public Optional<String> whyNoDisks() {
        return Optional.of("Ordeal leaves the disks of SSH hosts alone");
    }

    @Override
    public void prepare() {
        OptionalLibraries.TAR.require();
        List<SshTarget> targets = SshCluster.requireHosts().stream().limit(numbers.size()).toList();
        installations =
                Hosts.mapInParallel(
                        targets, target -> new Installation(hosts.connect(target), spec));
        if (spec.clocks()) {
            Hosts.runInParallel(installations, installation -> requireClocks(installation.host));
        }
        spec.notes()
                .accept(
                        numbers.keySet().stream()
                                .map(node -> node + " on " + installationOf(node).host.name())
                                .collect(joining(", ")));
        Map<Installation, List<Launch>> launches = new LinkedHashMap<>();
        for (NodeId node : numbers.keySet()) {
            launches.computeIfAbsent(installationOf(node), first -> new ArrayList<>())
                    .add(spec.system().launch(inside(node)));
        }
        runsInImage = Installation.installAll(launches, spec);
        Hosts.runInParallel(
                List.copyOf(launches.entrySet()),
                entry ->
                        versions.putAll(
                                HostVersions.read(
                                        entry.getKey().host,
                                        runsInImage ? List.of() : entry.getValue())));
        writeHostsFiles();
        watch.start();
    }

    private static void requireClocks(RemoteHost host) {
        Optional<String> why = host.whyNoClocks();
        if (why.isPresent()) {
            throw new ClusterException(
                    "the host %s does not let Ordeal shift the clock of a process (%s): leave out clock faults"
                            .formatted(host.name(), why.get()));
        }
    }

    private void writeHostsFiles() {
        StringBuilder lines =
                new StringBuilder(Machine.ipOf(CLIENTS_NUMBER) + " " + CLIENTS + "\n");
        numbers.forEach((node, number) ->
                lines.append(
                        "%s %s %s\n"
                                .formatted(
                                        Machine.ipOf(number),
                                        node,
                                        services.alias(node).orElse(""))));
        Hosts.runInParallel(
                installations,
                installation -> Hosts.writeHostsFile(installation.host, lines.toString()));
    }

    @Override
    public void prepare(NodeId node) {
        if (sites.containsKey(node)) {
            return;
        }
        if (!numbers.containsKey(node)) {
            place(node);
            writeHostsFiles();
        }
        makeDirectory(node);
        Site site = buildSite(node, numberOf(node), installationOf(node), directory(node));
        site.files.upload(List.of("data"));
        noteMonotonicClock(node, site);
        sites.put(node, site);
        mapForClients(node, Machine.ipOf(numberOf(node)));
        applyLinkFaults();
    }

    /// @param local the directory of this machine that stands for the machine's own
    private Site buildSite(NodeId name, int number, Installation installation, Path local) {
        RemoteHost host = installation.host;
        Path remote =
                host.directory()
                        .resolve(Installation.NODES)
                        .resolve(spec.directory().relativize(local));
        FileServer server = host.attempt("make a directory", () -> host.serve(remote));
        Machine machine = network.add(name, host, number, installation.copyImageFor(name.name()));
        watch.addDiskOf(host);
        return new Site(
                machine,
                installation,
                remote,
                server,
                new DirectoryCopy(local, remote.toString(), server, "the host " + host.name()));
    }

    /// The checks need the offset to compare the times in a node's own records with the history.
    private void noteMonotonicClock(NodeId node, Site site) {
        long aheadNanos =
                site.machine.host.attempt("tell its time", site.server::monotonicAheadNanos);
        Path file = directory(node).resolve(NodeStreams.CLOCK_AHEAD);
        ClusterException.attempt("write " + file, () -> Files.writeString(file, aheadNanos + "\n"));
    }

    private Site site(NodeId node) {
        Site site = sites.get(node);
        if (site == null || closed) {
            throw new IllegalStateException("the cluster is not open");
        }
        return site;
    }

    /// Sends requests about a node to its host. If they fail, the run cannot go on.
    private <T> T query(NodeId node, String verb, ClusterException.Work<T> requests) {
        try {
            return requests.result();
        } catch (IOException | ClusterException e) {
            if (closed || Thread.currentThread().isInterrupted()) {
                throw new CancellationException("the cluster is being closed");
            }
            RemoteHost host = installationOf(node).host;
            host.requireConnection();
            throw incidents.fail(
                    Kind.CONTROL_LOST,
                    "the host %s failed to %s %s (%s)"
                            .formatted(host.name(), verb, node, e.getMessage()));
        }
    }

    private void control(NodeId node, String verb, Closeable requests) {
        var _ =
                query(
                        node,
                        verb,
                        () -> {
                            requests.close();
                            return node;
                        });
    }

    @Override
    protected Launch adapt(NodeId node, Launch launch) {
        return installationOf(node).adapt(launch);
    }

    @Override
    public void start(NodeId node) {
        Site site = site(node);
        Launch launch = launch(node);
        variables.put(node, launch.environment());
        control(node, "start", () -> startProgram(node, site, launch));
        Map<Address, Doors.Target> targets = new HashMap<>();
        findClientRoutes(node)
                .forEach((door, port) -> targets.put(door, new RemotePort(site.machine, port)));
        Channel init = started(node).init;
        closeDoors(node);
        doors.put(node, new Doors(targets, () -> !init.hasEnded()));
    }

    /// A node whose clock is wrong waits at a gate until its new helper knows that.
    private void startProgram(NodeId node, Site site, Launch launch) throws IOException {
        Path gate = directory(node).resolve(HelperProgram.GATE);
        boolean waits = clocks.isShifted(node);
        if (waits) {
            Files.writeString(gate, "");
        }
        site.files.upload(
                Stream.of(launch.files().keySet(), Assertions.FILES, List.of(HelperProgram.GATE))
                        .<String>flatMap(Collection::stream)
                        .toList());
        Path folder = directoryInside(node);
        List<String> command = new ArrayList<>(List.of(Machine.HELPER, "init"));
        command.addAll(
                HelperProgram.listInitArguments(
                        folder, launch, spec.systemOf(node).gracefulStop(node)));
        Shell.Job job = new Shell.Job(command, launch.environment(), folder);
        RemoteProgram program =
                new RemoteProgram(
                        site.machine,
                        RemoteHost.addVariables(site.installation.inheritedVariables(), job));
        started.put(node, program);
        if (spec.clocks()) {
            clocks.started(node, program.helper, List.of());
        }
        if (waits) {
            Files.deleteIfExists(gate);
            site.files.upload(List.of(HelperProgram.GATE));
        }
    }

    private static Path directoryInside(NodeId node) {
        return Machine.RUN_DIRECTORY.resolve(Installation.NODES).resolve(node.name());
    }

    /// In an image, a node listens on all addresses, as it does in a container.
    @Override
    public Placement inside(NodeId node) {
        Placement seen = seenByCommands(node);
        return runsInImage
                ? placement(node, seen.addresses(), ports(node, "0.0.0.0"), seen.directory(), null)
                : seen;
    }

    @Override
    public Placement seenByCommands(NodeId node) {
        SortedMap<NodeId, SortedMap<String, Address>> addresses = new TreeMap<>();
        numbers.forEach(
                (other, number) -> addresses.put(other, ports(other, Machine.ipOf(number))));
        return placement(node, addresses, addresses.get(node), directoryInside(node), null);
    }

    @Override
    public void kill(NodeId node) {
        control(node, "kill", started(node)::kill);
        closeDoors(node);
    }

    private void closeDoors(NodeId node) {
        Doors open = doors.remove(node);
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void sendStopSignal(NodeId node) {
        started(node).sendStopSignal();
    }

    @Override
    public void pause(NodeId node) {
        control(node, "pause", started(node)::pause);
    }

    @Override
    public void resume(NodeId node) {
        control(node, "resume", started(node)::resume);
    }

    @Override
    public Life life(NodeId node) {
        RemoteProgram program = started.get(node);
        return program == null || closed ? Life.DEAD : query(node, "inspect", program::readLife);
    }

    /// The host reports the end of a node by itself.
    @Override
    public Life recentLife(NodeId node) {
        requireUndisturbed(node);
        RemoteProgram program = started.get(node);
        return program == null || program.init.hasEnded() ? life(node) : Life.RUNNING;
    }

    /// Without the helper of its machine, a node has no network.
    @Override
    public void requireUndisturbed(NodeId node) {
        Machine machine = network.machine(node);
        if (machine.channel.hasEnded() && !closed) {
            machine.host.requireConnection();
            throw incidents.fail(
                    Kind.NODE_DISTURBED,
                    System.nanoTime() - Duration.ofSeconds(1).toNanos(),
                    "Ordeal's helper for %s was killed on the host %s"
                            .formatted(node, machine.host.name()));
        }
    }

    /// Records a full disk before the end of the node, which that may explain.
    @Override
    public void requireNotStoppedFromOutside(NodeId node) {
        watch.checkDiskOf(installationOf(node).host);
    }

    @Override
    public String process(NodeId node) {
        return started.containsKey(node) ? "process " + started(node).pid : "no process";
    }

    @Override
    public String exit(NodeId node) {
        return query(node, "inspect", started(node)::describeExit);
    }

    @Override
    public void fetchLog(NodeId node, boolean all) {
        Site site = sites.get(node);
        if (site == null || closed || lagging.contains(node)) {
            return;
        }
        long nowNanos = System.nanoTime();
        long limitNanos =
                behindSinceNanos.computeIfAbsent(node, first -> nowNanos) + LOG_LIMIT.toNanos();
        long untilNanos = all ? limitNanos : nowNanos + LOG_SLICE.toNanos();
        if (query(node, "send the log of", () -> site.files.followUntil(untilNanos))) {
            behindSinceNanos.remove(node);
        } else if (System.nanoTime() - limitNanos >= 0) {
            lagging.add(node);
            throw incidents.fail(
                    Kind.CONTROL_LOST, limitNanos - LOG_LIMIT.toNanos(), describeLag(node));
        }
    }

    private String describeLag(NodeId node) {
        return "the host %s could not send the log of %s within %s s (let the node log less, or use a faster link)"
                .formatted(installationOf(node).host.name(), node, LOG_LIMIT.toSeconds());
    }

    /// Each look at a log takes some round trips.
    @Override
    public Duration watchInterval() {
        return Duration.ofMillis(100);
    }

    @Override
    public Duration readyInterval() {
        return Duration.ofMillis(50);
    }

    /// Commands join the processes of a running node, and otherwise only its machine.
    @Override
    public Shell shell(NodeId node) {
        return (job, limit) -> {
            RemoteProgram program = started.get(node);
            return program == null || program.init.hasEnded()
                    ? shellWhileDown(node).run(job, limit)
                    : shellIn(program.init, site(node), variables.getOrDefault(node, Map.of()))
                            .run(job, limit);
        };
    }

    @Override
    public Shell shellWhileDown(NodeId node) {
        Site site = site(node);
        return shellIn(site.machine.channel, site, variables.getOrDefault(node, Map.of()));
    }

    /// @param joined the channel of a process whose namespaces the commands join
    private static Shell shellIn(Channel joined, Site site, Map<String, String> ofLaunch) {
        return (job, limit) -> {
            Shell.Job adapted =
                    RemoteHost.addVariables(
                            site.installation.inheritedVariables(),
                            RemoteHost.addVariables(ofLaunch, site.installation.adapt(job)));
            return RemoteHost.collect(
                    site.machine.host.spawn(0, joined.id, adapted), stream -> {}, limit);
        };
    }

    /// A further machine on the first host.
    @Override
    public synchronized Shell clientShell() {
        if (clientSite == null) {
            clientSite =
                    buildSite(CLIENTS, CLIENTS_NUMBER, installations.getFirst(), spec.directory());
        }
        Site site = clientSite;
        Shell shell = shellIn(site.machine.channel, site, Map.of());
        return new AssertingShell(
                directory -> site.files.sharing(directory.getFileName().toString(), shell),
                spec.directory());
    }

    private RemoteData data(NodeId node) {
        return new RemoteData(site(node).machine.host, site(node).directory);
    }

    @Override
    public SortedMap<String, Long> dataFiles(NodeId node) throws IOException {
        return data(node).listLengths();
    }

    @Override
    public byte[] read(NodeId node, String file) throws IOException {
        return data(node).read(file);
    }

    @Override
    public void overwrite(NodeId node, String file, byte[] bytes) {
        control(node, "change the data of", () -> data(node).write(file, bytes));
    }

    @Override
    public int wipe(NodeId node) throws IOException {
        return site(node).server.empty("data");
    }

    @Override
    public void cut(Set<Link> links) {
        network.links.setCut(links);
        applyLinkFaults();
    }

    @Override
    public Set<Control> impairments() {
        return HelperLinks.IMPAIRMENTS;
    }

    @Override
    public void impair(LinkTrouble trouble) {
        network.links.setTrouble(trouble);
        applyLinkFaults();
    }

    private void applyLinkFaults() {
        Hosts.runInParallel(
                List.copyOf(sites.keySet()),
                node -> control(node, "change the links of", () -> network.applyFaults(node)));
    }

    @Override
    public boolean reaches(Link link, Duration timeout) throws IOException {
        return network.links.reaches(link, timeout);
    }

    @Override
    public long usualRoundTripNanos(Link link) {
        return network.usualRoundTripNanos(link);
    }

    @Override
    public Optional<Map<Link, Integer>> arrivals(Set<Link> links, int packets) {
        return Optional.of(network.links.countArrivals(links, packets));
    }

    @Override
    public Optional<Map<Link, Long>> traffic() {
        Map<Link, Long> counts = new ConcurrentSkipListMap<>();
        Hosts.runInParallel(
                List.copyOf(sites.keySet()),
                from ->
                        network.countTraffic(from)
                                .forEach((to, count) -> counts.put(new Link(from, to), count)));
        counts.keySet().removeIf(link -> link.to().equals(CLIENTS));
        return Optional.of(counts);
    }

    @Override
    public void setClock(NodeId node, long aheadNanos, double rate) {
        clocks.set(node, aheadNanos, rate);
    }

    @Override
    public Optional<WallClocks> shiftedClocks() {
        return Optional.of(clocks.reader(spec.system()));
    }

    /// Stops the nodes, fetches their logs and data, and ends the connections, upon which each host removes the rest.
    @Override
    public void close() {
        closed = true;
        watch.close();
        boolean wasInterrupted = Thread.interrupted();
        try (hosts) {
            Set.copyOf(doors.keySet()).forEach(this::closeDoors);
            Hosts.runInParallel(List.copyOf(started.keySet()), this::stopAndDownloadFiles);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Stops a node, and downloads its logs and data. A failure is only logged, so that the run still gets its verdict.
    private void stopAndDownloadFiles(NodeId node) {
        Site site = Objects.requireNonNull(sites.get(node));
        RemoteProgram program = started(node);
        if (!site.machine.host.isConnected()) {
            return;
        }
        try {
            program.sendStopSignal();
            var _ = program.init.awaitExit(FAREWELL);
            program.kill();
            if (lagging.contains(node)
                    || !site.files.followUntil(System.nanoTime() + LOG_LIMIT.toNanos())) {
                throw new Deadline.Exceeded(describeLag(node));
            }
            if (!isHurried) {
                downloadData(node, site);
            }
        } catch (IOException | ClusterException e) {
            spec.notes()
                    .accept(
                            "warning: could not fetch the files of %s: %s"
                                    .formatted(node, e.getMessage()));
        }
    }

    /// Downloads the rest of a node's directory, unless the record would drop its data.
    private void downloadData(NodeId node, Site site) throws IOException {
        long bytes =
                limitsData
                        ? new RemoteData(site.machine.host, site.directory)
                                .listLengths().values().stream().reduce(0L, Long::sum)
                        : 0;
        if (bytes > KeptData.MAX_BYTES) {
            KeptData.markAsDropped(directory(node), bytes);
        } else {
            site.files.download("");
        }
    }
}
