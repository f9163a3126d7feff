package dev.ordeal.nemesis.virtual;

import dev.ordeal.checker.Bound;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.ContainerHost;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.cluster.Supervisor;
import dev.ordeal.nemesis.system.EntryPoint;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.SelfContained;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.virtual.agent.points.AssertionOptions;
import dev.ordeal.virtual.agent.points.JvmEquipment;
import dev.ordeal.virtual.kernel.process.UsedFiles;
import dev.ordeal.virtual.world.Equipment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/// Runs programs of any kind as nodes, each on a simulated machine with an address, a disk and a clock of its own.
final class LinuxHost extends VirtualHost {
    private static final int MAX_UNKNOWN_NAMES = 1_000;

    final ContainerNotes notes = new ContainerNotes(spec.directory());
    private final ImageMachines images = new ImageMachines(spec, this);
    private final StubMachines stubs = new StubMachines(spec);

    private final LinuxSupervisor supervisor = new LinuxSupervisor();
    private final Map<NodeId, ContainerNetwork> networks = new ConcurrentSkipListMap<>();

    /// The host names that containers looked up and no service has. On Docker they might resolve.
    private final Set<String> unknownNames = new TreeSet<>();

    private final SequencedSet<NodeId> startOrder = new LinkedHashSet<>();
    private final Queue<ClientShell.Idle> idleCommands = new ConcurrentLinkedQueue<>();

    LinuxHost(ClusterSpec spec, LinuxCluster.Addresses addresses) {
        super(spec, addresses);
    }

    /// A node finds its folder at the same path in every run.
    static Path view(NodeId node) {
        return Path.of("/tmp", node.name());
    }

    @Override
    public Placement inside(NodeId node) {
        return placement(node, new TreeMap<>(published), published.get(node), view(node), null);
    }

    @Override
    public Placement seenByCommands(NodeId node) {
        return inside(node);
    }

    @Override
    public SimulatedShell shell(NodeId node) {
        Launch launch = spec.systemOf(node).launch(inside(node));
        return new SimulatedShell(
                linuxMachine(node),
                program ->
                        installation(spec.systemOf(node), Launch.of(program))
                                .variables(launch.environment()));
    }

    @Override
    public Shell exec(NodeId node) {
        return (job, limit) -> {
            Program container = program(node);
            if (container.life() != Life.RUNNING) {
                throw new IOException(node + " does not run");
            }
            Shell.Exit exit = shell(node).runLong(job, limit);
            if (exit.code() != 0 && container.isOver()) {
                throw new IOException(node + " ended while the command ran in it");
            }
            return exit;
        };
    }

    @Override
    public Shell clientShell() {
        Optional<Launch> inImage = images.prepareClients().map(FromImages.Job::launch);
        NodeId clients = new NodeId(Services.CLIENTS);
        Machine machine = linuxMachine(clients, beside(Services.CLIENTS + ".own"));
        SimulatedShell shell =
                new SimulatedShell(
                        machine,
                        program ->
                                inImage.isPresent()
                                        ? installation(spec.system(), Launch.of(program))
                                                .variables(inImage.get().environment())
                                        : Variables.of(spec.system(), System.getenv(), program));
        return new ClientShell(shell, view(clients), idleCommands);
    }

    /// Not in the folder of the nodes, where everything belongs to the record.
    Path beside(String name) {
        return spec.directory().resolveSibling("machines").resolve(name);
    }

    private Machine linuxMachine(NodeId node) {
        return linuxMachine(node, directory(node));
    }

    /// The machine for the program of a node or a job, as opposed to commands beside it.
    Machine entryPointMachine(NodeId node, Path directory) {
        Machine machine = linuxMachine(node, directory);
        return spec.system() instanceof FromImages
                ? machine.startsEntryPoint(images.versionOf(node).entryPoint(node))
                : machine;
    }

    /// The machine gives the option to each JVM, also to one that a script starts.
    @Override
    protected Launch enableAssertions(Launch launch) {
        return launch;
    }

    Machine linuxMachine(NodeId node, Path directory) {
        List<String> properties = new ArrayList<>(List.of("-D" + JavaProgram.SIMULATED + "=true"));
        if (spec.selfChecks().enablesAssertions() && published.containsKey(node)) {
            properties.add(AssertionOptions.ENABLE);
        }
        Equipment forJvms =
                Machine.outside(() ->
                        new JvmEquipment(
                                spec.seed(), properties, supervisor.compilesInForeground()));
        Path asserted = published.containsKey(node) ? directory : spec.directory();
        Equipment equipment = stubs.withTrust(new AssertionSinks(forJvms, view(node), asserted));
        Machine machine =
                new Machine(node.name(), directory, view(node), beside(node.name()), equipment);
        Volumes image = images.volumesOf(node.name());
        if (image != null) {
            machine.runs(image);
            machine.joins(networks.computeIfAbsent(node, this::newNetwork));
            return machine;
        }
        for (NodeId other : published.keySet()) {
            if (!other.equals(node)) {
                machine.shows(directory(other), view(other));
            }
        }
        return machine;
    }

    private ContainerNetwork newNetwork(NodeId machine) {
        return new ContainerNetwork(
                images.versionOf(machine),
                machine,
                name -> {
                    Program running = started.get(machine);
                    if (unknownNames.size() < MAX_UNKNOWN_NAMES
                            && unknownNames.add(name + " (" + machine + ")")
                            && running != null) {
                        running.prints(
                                "ordeal: "
                                        + name
                                        + " does not resolve: it is no service, and there is no outside network");
                    }
                });
    }

    @Override
    public void prepare() {
        stubs.start();
    }

    @Override
    public void prepare(NodeId node) {
        super.prepare(node);
        images.prepare(node);
        if (spec.system() instanceof FromImages) {
            // Its names resolve before it has started.
            networks.computeIfAbsent(node, this::newNetwork);
        }
    }

    @Override
    public void replace(NodeId node) {
        images.replace(node);
        networks.computeIfPresent(node, (same, old) -> newNetwork(node));
    }

    @Override
    public void afterFirstStart() {
        images.syncDisks();
    }

    @Override
    Program start(NodeId node, Launch launch, Path log) {
        images.beforeStart(node);
        startOrder.add(node);
        Machine machine = entryPointMachine(node, directory(node));
        Installation installation = installation(spec.systemOf(node), launch);
        installation.folders().forEach((view, folder) -> machine.shows(folder, view));
        Map<String, String> variables = installation.variables(launch.environment());
        if (spec.diskKind() == DiskKind.STRICT) {
            simulation().world.net.host(node.name()).disk.makeStrict();
        }
        List<String> command =
                spec.system() instanceof SelfContained
                        ? CompiledAdapter.command(launch, directory(node), machine)
                        : launch.command();
        LinuxNode started = new LinuxNode(log);
        try {
            started.add(machine.start(installation.command(command), variables, started::prints));
            for (Launch.Companion each : launch.companions()) {
                Path own = directory(node).resolve(each.name() + ".log");
                started.add(
                        machine.start(
                                installation.command(each.command()),
                                variables,
                                line -> Program.append(own, line + "\n")));
            }
        } catch (ClusterException e) {
            started.kill();
            throw new ClusterException(node + " cannot be started: " + e.getMessage(), e);
        }
        return started;
    }

    /// A container names the files of its volumes by its own paths.
    @Override
    public SortedMap<String, Long> dataFiles(NodeId node) throws IOException {
        Volumes volumes = images.volumesOf(node.name());
        if (volumes == null) {
            return super.dataFiles(node);
        }
        SortedMap<String, Long> lengths = new TreeMap<>();
        super.dataFiles(node)
                .forEach((file, bytes) ->
                        volumes.pathOfData(file).ifPresent(path -> lengths.put(path, bytes)));
        return lengths;
    }

    @Override
    protected Path dataFile(NodeId node, String file) {
        Volumes volumes = images.volumesOf(node.name());
        return volumes == null ? super.dataFile(node, file) : volumes.sourceOf(Path.of(file));
    }

    @Override
    public Optional<ContainerHost> containers() {
        return Optional.of(images);
    }

    @Override
    public Optional<Supervisor> supervisor() {
        return Optional.of(supervisor);
    }

    @Override
    public Map<String, String> findDoubts() {
        Map<String, String> doubts = new TreeMap<>(stubs.findDistrust());
        withDiskFault.forEach(node ->
                images.findUnaffectedFiles(node).ifPresent(why -> doubts.put(node.name(), why)));
        return doubts;
    }

    @Override
    public synchronized void close() {
        idleCommands.forEach(idle -> idle.command().kill());
        if (spec.system() instanceof FromImages) {
            stopContainers();
        }
        super.close();
        notes.addBound(
                Bound.Kind.DIFFERENT_SETUP,
                unknownNames,
                "the simulation has no outside network, so these names did not resolve: %s");
        stubs.close().forEach(notes::add);
        if (!started.isEmpty()) {
            writeUsedFiles();
        }
        images.closeFiles();
        Map<String, List<String>> nodesByEffect = new TreeMap<>();
        for (NodeId node : new TreeSet<>(started())) {
            for (String effect : machine(node).disk.strictEffects()) {
                nodesByEffect.computeIfAbsent(effect, first -> new ArrayList<>()).add(node.name());
            }
        }
        Path file = spec.directory().resolve(DiskKind.STRICT_EFFECTS);
        nodesByEffect.forEach((effect, nodes) ->
                Program.append(file, String.join(", ", nodes) + ": " + effect + "\n"));
    }

    /// As `docker compose stop` does, it stops a service before those that it depends on.
    private void stopContainers() {
        for (NodeId node : startOrder.reversed()) {
            if (started.get(node) instanceof LinuxNode running) {
                EntryPoint entryPoint = images.versionOf(node).entryPoint(node);
                if (entryPoint.stopsAtEnd()) {
                    running.stop(entryPoint.stop());
                }
                running.kill();
            }
        }
    }

    private void writeUsedFiles() {
        Set<String> files = new TreeSet<>();
        UsedFiles.of(simulation().world.net)
                .forEach((machine, path) -> {
                    Volumes image = images.volumesOf(machine);
                    (image == null ? Optional.of(path) : image.usersFile(path))
                            .ifPresent(files::add);
                });
        Program.append(spec.directory().resolve(LinuxCluster.USED_FILES), String.join("\n", files));
    }

    private static Installation installation(TestedSystem system, Launch launch) {
        String classPath = System.getProperty("java.class.path");
        Map<String, String> users = System.getenv();
        return Machine.outside(() -> Installation.of(system, launch, classPath, users));
    }
}
