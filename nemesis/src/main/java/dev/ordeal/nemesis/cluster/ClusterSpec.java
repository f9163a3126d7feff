package dev.ordeal.nemesis.cluster;

import dev.ordeal.checker.io.SecretSink;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The specification of a cluster.
///
/// @param nodes the number of nodes of all services
/// @param directory receives a folder for every node
/// @param seed for random parts of injections, such as which bit of a disk flips
/// @param versions null unless the nodes are upgraded; `system` is then the new version, which also has the clients
public record ClusterSpec(
        int nodes,
        Path directory,
        TestedSystem system,
        long seed,
        Machines machines,
        Supervision supervision,
        @Nullable NodeVersions versions) {
    public static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /// The greatest number of numbered nodes.
    public static final int MOST = 9;

    /// The clocks and disks of the nodes.
    ///
    /// @param clocks whether the wall clocks of real nodes may be set wrong; the nodes then run with [FakeTime], and reading the time
    ///     is slower
    /// @param disks whether the disks of real nodes may be full or lose their power; each node then has a disk of its own
    /// @param diskKind of simulated Linux machines; other clusters ignore it
    public record Machines(boolean clocks, boolean disks, DiskKind diskKind) {}

    /// How the cluster watches its nodes, and whom it tells about them.
    ///
    /// @param startTimeout the time that starting nodes get; they get more while they make progress ([StartPatience][dev.ordeal.nemesis.cluster.supervision.StartPatience])
    /// @param allowed texts of [LogRules][dev.ordeal.nemesis.system.LogRules]: a failure of a node with one of them is to be expected
    /// @param failures texts of lines that are failures in this run, beside those of the system
    /// @param notes receives sentences for the user, such as what the cluster found left over from an earlier run; called on any thread
    /// @param secrets receives what the steps of faults print and keep
    public record Supervision(
            Duration startTimeout,
            List<String> allowed,
            List<String> failures,
            Consumer<String> notes,
            SecretSink secrets,
            SelfChecks selfChecks) {
        public Supervision {
            allowed = List.copyOf(allowed);
            failures = List.copyOf(failures);
        }
    }

    /// How a run uses the `assert` statements of the tested programs.
    ///
    /// @param enablesAssertions whether the JVMs of the nodes get `-ea`
    /// @param countsAssertionErrors whether an `AssertionError` that a node logs with its stack is a failure, also if the node goes on
    public record SelfChecks(boolean enablesAssertions, boolean countsAssertionErrors) {
        static final SelfChecks DEFAULT = new SelfChecks(false, true);
    }

    public ClusterSpec {
        if (nodes < 1 || (nodes > MOST && !system.services(1).areNamed())) {
            throw new IllegalArgumentException(
                    "a cluster has 1 to " + MOST + " nodes, not " + nodes);
        }
        directory = directory.toAbsolutePath().normalize();
    }

    /// A specification whose random parts need not be repeatable.
    public ClusterSpec(int nodes, Path directory, TestedSystem system) {
        this(nodes, directory, system, 1);
    }

    /// A specification of one version, whose clocks and disks have no faults.
    public ClusterSpec(int nodes, Path directory, TestedSystem system, long seed) {
        this(
                nodes,
                directory,
                system,
                seed,
                new Machines(/* clocks= */ false, /* disks= */ false, DiskKind.LENIENT),
                new Supervision(
                        START_TIMEOUT,
                        List.of(),
                        List.of(),
                        note -> {},
                        SecretSink.NONE,
                        SelfChecks.DEFAULT),
                /* versions= */ null);
    }

    public boolean clocks() {
        return machines.clocks;
    }

    public boolean disks() {
        return machines.disks;
    }

    public DiskKind diskKind() {
        return machines.diskKind;
    }

    public Duration startTimeout() {
        return supervision.startTimeout;
    }

    public List<String> allowed() {
        return supervision.allowed;
    }

    public List<String> failures() {
        return supervision.failures;
    }

    public Consumer<String> notes() {
        return supervision.notes;
    }

    public SecretSink secrets() {
        return supervision.secrets;
    }

    public SelfChecks selfChecks() {
        return supervision.selfChecks;
    }

    public ClusterSpec withSelfChecks(SelfChecks checks) {
        return with(
                new Supervision(startTimeout(), allowed(), failures(), notes(), secrets(), checks));
    }

    public ClusterSpec withClocks() {
        return with(new Machines(true, disks(), diskKind()));
    }

    public ClusterSpec withDisks() {
        return with(new Machines(clocks(), true, diskKind()));
    }

    public ClusterSpec withDiskKind(DiskKind kind) {
        return with(new Machines(clocks(), disks(), kind));
    }

    public ClusterSpec withStartTimeout(Duration timeout) {
        return with(
                new Supervision(timeout, allowed(), failures(), notes(), secrets(), selfChecks()));
    }

    public ClusterSpec allowing(List<String> texts) {
        return with(
                new Supervision(
                        startTimeout(), texts, failures(), notes(), secrets(), selfChecks()));
    }

    public ClusterSpec failingOn(List<String> texts) {
        return with(
                new Supervision(
                        startTimeout(), allowed(), texts, notes(), secrets(), selfChecks()));
    }

    public ClusterSpec withNotes(Consumer<String> reader) {
        return with(
                new Supervision(
                        startTimeout(), allowed(), failures(), reader, secrets(), selfChecks()));
    }

    public ClusterSpec withSecrets(SecretSink sink) {
        return with(
                new Supervision(
                        startTimeout(), allowed(), failures(), notes(), sink, selfChecks()));
    }

    public ClusterSpec upgrading(NodeVersions both) {
        return with(system, both)
                .failingOn(
                        Stream.concat(failures().stream(), Stream.of(NodeVersions.UNFIT_JOB))
                                .toList());
    }

    /// The specification with only the version on which the nodes first start.
    public ClusterSpec atStart() {
        return versions == null ? this : with(versions.systemOf(NodeVersions.Version.OLD), null);
    }

    private ClusterSpec with(Machines other) {
        return new ClusterSpec(nodes, directory, system, seed, other, supervision, versions);
    }

    private ClusterSpec with(Supervision other) {
        return new ClusterSpec(nodes, directory, system, seed, machines, other, versions);
    }

    private ClusterSpec with(TestedSystem other, @Nullable NodeVersions both) {
        return new ClusterSpec(nodes, directory, other, seed, machines, supervision, both);
    }

    /// The version of the system that starts, awaits and stops this node at the moment.
    public TestedSystem systemOf(NodeId node) {
        return versions == null ? system : versions.systemOf(node);
    }

    /// Each version of the system, the new one last.
    public List<TestedSystem> systems() {
        return versions == null ? List.of(system) : List.of(versions.old(), system);
    }

    /// Whether only the other version has this node.
    public boolean isAbsent(NodeId node) {
        return versions != null && versions.isAbsent(node);
    }

    public Services services() {
        return versions == null ? system.services(nodes) : versions.services();
    }

    public List<NodeId> ids() {
        return services().nodes();
    }

    public Path nodeDirectory(NodeId node) {
        return directory.resolve(node.name());
    }
}
