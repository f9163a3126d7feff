package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.ContainerHost;
import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.cluster.logs.Assertions;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.FromImages;
import dev.ordeal.nemesis.system.Lifecycle;
import dev.ordeal.nemesis.system.LogRules;
import dev.ordeal.nemesis.system.RestartPolicy;
import dev.ordeal.nemesis.system.Shell;
import dev.ordeal.virtual.world.Disk;
import dev.ordeal.virtual.world.World;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The machines of a cluster that run [images][FromImages]: their volumes, and the jobs that come before nodes. A system without images
/// has none.
final class ImageMachines implements ContainerHost {
    private static final Duration JOB_LIMIT = Duration.ofMinutes(10);

    private final ClusterSpec spec;
    private final LinuxHost host;
    private final Map<String, Volumes> volumes = new ConcurrentSkipListMap<>();
    private final Map<NodeId, FromImages> versions = new ConcurrentSkipListMap<>();
    private @Nullable ImageFiles files;
    private Optional<FromImages.Job> clients = Optional.empty();

    ImageMachines(ClusterSpec spec, LinuxHost host) {
        this.spec = spec;
        this.host = host;
    }

    /// Null if the machine has the real file system.
    @Nullable Volumes volumesOf(String machine) {
        return volumes.get(machine);
    }

    /// The version of the system that a node, a job or the machine of the tests has last got.
    FromImages versionOf(NodeId machine) {
        return versions.getOrDefault(machine, (FromImages) spec.system());
    }

    /// Gives a node a new container, which has its old volumes.
    void replace(NodeId node) {
        if (spec.systemOf(node) instanceof FromImages system) {
            recreate(node, system.container(node));
            prepare(node);
        }
    }

    private void recreate(NodeId machine, Container container) {
        Volumes _ =
                Machine.outside(() -> Objects.requireNonNull(files).recreate(machine, container));
    }

    void prepare(NodeId node) {
        if (spec.systemOf(node) instanceof FromImages system) {
            versions.put(node, system);
            VirtualHost.simulation()
                    .world
                    .net
                    .host(node.name())
                    .aliases
                    .addAll(system.aliases(node));
            addVolumes(node, system.container(node));
        }
    }

    /// Gives the machine of the test commands its image, if it has one.
    synchronized Optional<FromImages.Job> prepareClients() {
        if (clients.isEmpty() && spec.system() instanceof FromImages system) {
            clients = system.clientMachine();
            clients.ifPresent(job -> {
                addVolumes(job.machine(), job.container());
                emptyTmpfs(job.machine());
            });
        }
        return clients;
    }

    void beforeStart(NodeId node) {
        if (spec.systemOf(node) instanceof FromImages system) {
            system.jobsBefore(node).forEach(this::runOnce);
            emptyTmpfs(node);
        }
    }

    /// Entry points write settings without fsync, as that of PostgreSQL does with `pg_hba.conf`. Their loss would hide all other findings.
    void syncDisks() {
        World world = VirtualHost.simulation().world;
        for (String machine : volumes.keySet()) {
            var _ =
                    Machine.outside(() -> {
                        world.net.host(machine).disk.sync();
                        return machine;
                    });
        }
    }

    private void addVolumes(NodeId machine, Container container) {
        Disk disk = VirtualHost.simulation().world.net.host(machine.name()).disk;
        ClusterException.Work<Volumes> mounting =
                () -> {
                    if (files == null) {
                        files = new ImageFiles(spec, host);
                    }
                    return files.attach(machine, container, disk);
                };
        volumes.put(
                machine.name(),
                Machine.outside(() -> ClusterException.attempt("mount the volumes", mounting)));
    }

    /// Says why the faults of a node's disk have missed some of its data; empty if they have not.
    Optional<String> findUnaffectedFiles(NodeId node) {
        ImageFiles open = files;
        List<Path> synced =
                open == null
                        ? List.of()
                        : Machine.outside(() -> open.listSyncedOutsideVolumes(node.name()));
        return synced.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "fsync was called outside of any volume, where power failures and disk faults have no effect: %s. Name the directories of these files in compose.writable"
                                .formatted(ContainerNotes.nameFirst(synced)));
    }

    void closeFiles() {
        if (files != null) {
            Machine.outside(files::close).addTo(host.notes);
            files = null;
        }
    }

    private void emptyTmpfs(NodeId machine) {
        Volumes _ = Machine.outside(Objects.requireNonNull(volumesOf(machine.name()))::emptyTmpfs);
    }

    /// Its log is beside the directories of the nodes.
    @Override
    public void runOnce(FromImages.Job job) {
        if (!volumes.containsKey(job.machine().name())) {
            runJob((FromImages) spec.atStart().system(), job);
        }
    }

    @Override
    public void runAgain(FromImages version, FromImages.Job job) {
        recreate(job.machine(), job.container());
        runJob(version, job);
    }

    private void runJob(FromImages version, FromImages.Job job) {
        NodeId name = job.machine();
        versions.put(name, version);
        Path directory = host.beside(name + ".own");
        addVolumes(name, job.container());
        emptyTmpfs(name);
        Shell shell =
                new SimulatedShell(
                        host.entryPointMachine(name, directory), program -> Variables.inImage());
        Shell.Job command = new Shell.Job(job.launch().command(), variablesOf(job), directory);
        Optional<Lifecycle> lifecycle = version.lifecycle(name);
        RestartPolicy policy = lifecycle.map(Lifecycle::restart).orElse(RestartPolicy.NO);
        Duration backOff = Duration.ZERO;
        long deadline = System.nanoTime() + JOB_LIMIT.toNanos();
        for (int restarts = 0; ; restarts++) {
            long began = System.nanoTime();
            Shell.Exit exit =
                    ClusterException.attempt("run " + name, () -> shell.run(command, JOB_LIMIT));
            Program.append(spec.directory().resolve(name + ".log"), exit.output() + exit.errors());
            if (exit.code() == 0) {
                if (restarts > 0) {
                    note(
                            "the job %s succeeded in attempt %s, restarted by its policy"
                                    .formatted(name, restarts + 1));
                }
                return;
            }
            if (!policy.restartsAfter(exit.code(), restarts)
                    || hasCrashed(exit)
                    || System.nanoTime() > deadline) {
                if (!hasCrashed(exit) && lifecycle.filter(Lifecycle::mayFail).isPresent()) {
                    note("the job " + name + ", which is not required, " + ExitWords.of(exit));
                    return;
                }
                throw new ClusterException.ProgramFailed(
                        name,
                        name + ", which others wait for, " + ExitWords.of(exit),
                        hasCrashed(exit));
            }
            backOff = RestartPolicy.backOff(backOff, Duration.ofNanos(System.nanoTime() - began));
            try {
                Thread.sleep(backOff);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("closed while " + name + " was restarting");
            }
            emptyTmpfs(name);
        }
    }

    /// It may be a job that reports `setup_complete`.
    private Map<String, String> variablesOf(FromImages.Job job) {
        Map<String, String> variables = new TreeMap<>(job.launch().environment());
        if (((FromImages) spec.system()).testTemplates().isPresent()) {
            variables.putAll(Assertions.variables(LinuxHost.view(job.machine())));
        }
        return variables;
    }

    /// A restart would hide that.
    private boolean hasCrashed(Shell.Exit exit) {
        LogRules rules = spec.system().logRules().and(List.of(), spec.allowed());
        return ExitWords.isSignal(exit.code())
                || (exit.output() + exit.errors())
                        .lines()
                        .filter(LogRules.anyOf(rules.failures()).asPredicate())
                        .anyMatch(LogRules.anyOf(rules.allowed()).asPredicate().negate());
    }

    @Override
    public Shell.Exit run(NodeId node, Lifecycle.Hook hook) throws IOException {
        SimulatedShell shell = host.shell(node);
        shell.machine().runsHook(hook);
        Shell.Exit exit =
                shell.run(
                        new Shell.Job(hook.command(), hook.environment(), spec.nodeDirectory(node)),
                        JOB_LIMIT);
        (exit.output() + exit.errors())
                .lines()
                .forEach(line -> host.program(node).prints("post_start: " + line));
        return exit;
    }

    @Override
    public List<Integer> listeningPorts(NodeId node) {
        World world = VirtualHost.simulation().world;
        return world.net.listeningPorts(world.net.host(node.name()));
    }

    @Override
    public List<Integer> portsInNamespaceOf(NodeId node) {
        World world = VirtualHost.simulation().world;
        InetAddress address = world.net.host(node.name()).address;
        return world.net.hosts().stream()
                .filter(other -> other.address.equals(address))
                .flatMap(other -> world.net.listeningPorts(other).stream())
                .toList();
    }

    @Override
    public int exitCode(NodeId node) {
        return host.program(node).exitCode();
    }

    @Override
    public List<String> list(NodeId node, String directory) {
        return Machine.outside(() ->
                resolve(node, directory).map(path -> path.toFile().list()).stream()
                        .flatMap(Stream::of)
                        .sorted()
                        .toList());
    }

    @Override
    public OptionalInt modeOf(NodeId node, String file) {
        return Machine.outside(() -> {
            Optional<Path> found = resolve(node, file).filter(Files::isRegularFile);
            return found.isEmpty()
                    ? OptionalInt.empty()
                    : OptionalInt.of((int) Files.getAttribute(found.get(), "unix:mode"));
        });
    }

    private Optional<Path> resolve(NodeId node, String path) throws IOException {
        return Objects.requireNonNull(volumesOf(node.name())).resolve(path);
    }

    @Override
    public void note(String sentence) {
        host.notes.add(sentence);
    }
}
