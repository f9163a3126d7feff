package dev.ordeal.nemesis.cluster.live;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSetup;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.FakeTime;
import dev.ordeal.nemesis.cluster.FreePorts;
import dev.ordeal.nemesis.cluster.LocalShell;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.disks.LoopDisk;
import dev.ordeal.nemesis.cluster.disks.LoopDisks;
import dev.ordeal.nemesis.cluster.disks.OwnFiles;
import dev.ordeal.nemesis.cluster.logs.AssertingShell;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.RunPreferences;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The common part of hosts: each node has a folder, and ports that this machine can reach.
///
/// @param <T> what a host knows of a started node, such as its processes or its container
public abstract class PublishedHost<T> implements NodeHost {
    /// Enough for the first start, a restart with other arguments, and an upgrade.
    private static final int MAX_LAUNCHES = 3;

    protected final ClusterSpec spec;
    protected final Services services;

    /// The addresses of every node's ports from this machine.
    protected final SortedMap<NodeId, SortedMap<String, Address>> published =
            new ConcurrentSkipListMap<>();

    /// The nodes that were ever started.
    protected final Map<NodeId, T> started = new ConcurrentSkipListMap<>();

    private final Map<NodeId, List<Launch.Companion>> companions = new ConcurrentHashMap<>();

    /// For each node, the first of its different launches.
    private final Map<NodeId, List<Launch>> firstLaunches = new ConcurrentSkipListMap<>();

    /// The versions of the hosts and images, for [#describeSetup].
    protected final Map<String, String> versions = new ConcurrentSkipListMap<>();

    /// The launches whose secrets have been reported.
    private final Set<Launch> launched = ConcurrentHashMap.newKeySet();

    private final Map<NodeId, Function<Placement, Launch>> overrides = new ConcurrentHashMap<>();
    private final Map<NodeId, Integer> wipes = new ConcurrentHashMap<>();

    private final ClientNetwork clientNetwork;

    protected PublishedHost(ClusterSpec spec) {
        this.spec = spec;
        this.clientNetwork = new ClientNetwork(spec);
        this.services = spec.services();
    }

    @Override
    public Optional<String> whyNoDisks() {
        return LoopDisk.whyNot();
    }

    @Override
    public NodeDisks disks(Path directory) {
        return new LoopDisks(this, directory);
    }

    protected final T started(NodeId node) {
        T known = started.get(node);
        if (known == null) {
            throw new IllegalStateException(node + " was never started");
        }
        return known;
    }

    /// Finds free ports of 127.0.0.1 for a node, unless it has some. Those of other nodes may look free: a node that is down still needs its
    /// ports.
    protected final void publish(NodeId node) {
        if (published.containsKey(node)) {
            return;
        }
        Set<Integer> taken =
                published.values().stream()
                        .flatMap(ports -> ports.values().stream())
                        .map(Address::port)
                        .collect(toSet());
        List<TestedSystem.Port> ports = services.of(node).ports();
        List<Integer> free = FreePorts.take(ports.size(), taken);
        SortedMap<String, Address> own = new TreeMap<>();
        for (int i = 0; i < free.size(); i++) {
            own.put(ports.get(i).name(), new Address("127.0.0.1", free.get(i)));
        }
        published.put(node, own);
    }

    /// The usual ports of a node at its own address.
    protected final SortedMap<String, Address> ports(NodeId node, String ip) {
        SortedMap<String, Address> ports = new TreeMap<>();
        services.of(node)
                .ports()
                .forEach(port -> ports.put(port.name(), new Address(ip, port.number())));
        return ports;
    }

    /// Maps the published ports of a node to its own addresses. It leaves out the ports that only other nodes may reach.
    protected final Map<Address, Address> findClientRoutes(NodeId node) {
        Set<String> unprotected = RunPreferences.of(spec.systemOf(node)).unprotectedPorts();
        Placement inside = inside(node);
        return Objects.requireNonNull(published.get(node)).entrySet().stream()
                .filter(port -> !unprotected.contains(port.getKey()))
                .collect(toMap(Map.Entry::getValue, port -> inside.address(port.getKey())));
    }

    /// Tells clients where they reach a node that has an address of its own. Call it when the node's directory exists.
    protected final void mapForClients(NodeId node, String ip) {
        List<String> names =
                Stream.concat(Stream.of(node.name()), services.alias(node).stream()).toList();
        clientNetwork.addNode(ip, names, findClientRoutes(node));
    }

    @Override
    public final Shell.Job adaptClientProgram(Shell.Job program) {
        return clientNetwork.adapt(program);
    }

    protected final Path directory(NodeId node) {
        return spec.nodeDirectory(node);
    }

    protected final void makeDirectory(NodeId node) {
        Path data = directory(node).resolve("data");
        ClusterException.attempt("make " + data, () -> Files.createDirectories(data));
    }

    /// How to start a node, whose files are written.
    protected final Launch launch(NodeId node) {
        Placement inside = inside(node);
        Launch written = describeLaunch(node, inside);
        firstLaunches.merge(
                node,
                List.of(written),
                (earlier, next) ->
                        Stream.concat(earlier.stream(), next.stream())
                                .distinct()
                                .limit(MAX_LAUNCHES)
                                .toList());
        if (launched.add(written)) {
            spec.secrets()
                    .forSettings()
                    .ifPresent(sink -> LaunchSecrets.report(written, inside, sink));
        }
        Launch checking =
                spec.selfChecks().enablesAssertions() ? enableAssertions(written) : written;
        Launch launch = Assertions.asking(adapt(node, checking), inside);
        writeFiles(node, launch);
        companions.put(node, launch.companions());
        return launch;
    }

    /// Returns the launch with which a JVM checks its assertions.
    protected Launch enableAssertions(Launch launch) {
        return JvmAssertions.enable(launch);
    }

    @Override
    public ClusterSetup describeSetup() {
        return new ClusterSetup(
                Map.copyOf(firstLaunches), Map.copyOf(versions), listInheritedVariables());
    }

    /// Lists the variables that nodes get without their launch naming them.
    protected Set<String> listInheritedVariables() {
        return runsLocalPrograms() ? System.getenv().keySet() : Set.of();
    }

    /// Provides the files that a launch needs at the node's place, and returns the launch with the paths that they have there.
    protected Launch adapt(NodeId node, Launch launch) {
        return launch;
    }

    @Override
    public final void overrideLaunch(NodeId node, @Nullable Function<Placement, Launch> launch) {
        var before = launch == null ? overrides.remove(node) : overrides.put(node, launch);
        // A container keeps the command with which it was created.
        if (hasContainers() && (before != null || launch != null)) {
            replace(node);
        }
    }

    @Override
    public final void noteWiped(NodeId node) {
        // A container keeps the command with which it was created.
        Map<NodeId, Launch> before = new TreeMap<>();
        if (hasContainers()) {
            started.keySet().forEach(each -> before.put(each, describeLaunch(each, inside(each))));
        }
        wipes.merge(node, 1, Integer::sum);
        before.forEach((each, launch) -> {
            if (!launch.equals(describeLaunch(each, inside(each)))) {
                replace(each);
            }
        });
    }

    private Launch describeLaunch(NodeId node, Placement inside) {
        return overrides.getOrDefault(node, spec.systemOf(node)::launch).apply(inside);
    }

    @Override
    public int wipe(NodeId node) throws IOException {
        return new OwnFiles(directory(node)).deleteData();
    }

    @Override
    public final List<Path> companionLogs(NodeId node) {
        return companions.getOrDefault(node, List.of()).stream()
                .map(companion -> directory(node).resolve(companion.name() + ".log"))
                .toList();
    }

    private void writeFiles(NodeId node, Launch launch) {
        launch.files()
                .forEach((path, text) -> {
                    Path file = directory(node).resolve(path);
                    ClusterException.attempt(
                            "write " + file,
                            () -> {
                                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                                return Files.writeString(file, text);
                            });
                });
    }

    @Override
    public Shell clientShell() {
        return new AssertingShell(LocalShell.PLAIN, spec.directory());
    }

    @Override
    public SortedMap<String, Long> dataFiles(NodeId node) throws IOException {
        Path data = directory(node).resolve("data").toRealPath();
        SortedMap<String, Long> lengths = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file :
                    files.filter(it -> Files.isRegularFile(it, LinkOption.NOFOLLOW_LINKS))
                            .toList()) {
                lengths.put(data.relativize(file).toString(), Files.size(file));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        foreignFiles(node, lengths.keySet().stream().map(data::resolve).toList())
                .forEach(file -> lengths.remove(data.relativize(file).toString()));
        return lengths;
    }

    /// Those of the files that do not belong to the run alone.
    private List<Path> foreignFiles(NodeId node, List<Path> files) {
        List<Path> foreign = new ArrayList<>();
        runOutside(() -> {
            try {
                OwnFiles own = new OwnFiles(directory(node));
                for (Path file : files) {
                    if (!own.contains(file)) {
                        foreign.add(file);
                    }
                }
            } catch (IOException e) {
                throw new ClusterException("the data of " + node + " cannot be read: " + e, e);
            }
        });
        return foreign;
    }

    @Override
    public byte[] read(NodeId node, String file) throws IOException {
        return Files.readAllBytes(dataFile(node, file));
    }

    /// Where this machine has one of the [#dataFiles].
    protected Path dataFile(NodeId node, String file) {
        return directory(node).resolve("data").resolve(file);
    }

    @Override
    public void overwrite(NodeId node, String file, byte[] bytes) {
        Path changed = dataFile(node, file);
        if (!foreignFiles(node, List.of(changed)).isEmpty()) {
            throw new ClusterException(
                    changed
                            + " now leads to a file outside of the run, so Ordeal does not change it");
        }
        ClusterException.attempt("change " + changed, () -> Files.write(changed, bytes));
    }

    @Override
    public void setClock(NodeId node, long aheadNanos, double rate) throws IOException {
        FakeTime.set(FakeTime.file(directory(node)), aheadNanos);
    }

    @Override
    public Placement outside(NodeId node) {
        return placement(node, published, published.get(node), directory(node), null);
    }

    /// Whether the nodes have the files of the system's image instead of those of their machine.
    protected boolean runsInImage() {
        return hasContainers();
    }

    /// The placement of a node in one of its views: the addresses of all, where it is to listen (null: there is no such node), its folder,
    /// and the file with changing addresses, if it has one.
    protected final Placement placement(
            NodeId node,
            SortedMap<NodeId, SortedMap<String, Address>> seen,
            @Nullable SortedMap<String, Address> listen,
            Path directory,
            @Nullable Path routes) {
        if (listen == null) {
            throw new IllegalArgumentException(
                    "there is no node " + node + ", only " + published.keySet());
        }
        return new Placement(
                node,
                new TreeSet<>(services.of(node).nodes()),
                seen,
                listen,
                directory,
                routes,
                runsInImage(),
                !started.containsKey(node),
                wipes);
    }
}
