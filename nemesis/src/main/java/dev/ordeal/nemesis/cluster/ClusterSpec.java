package dev.ordeal.nemesis.cluster;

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
/// @param clocks whether the wall clocks of real nodes may be set wrong; the nodes then run with [FakeTime], and reading the time
/// is slower
/// @param disks whether the disks of real nodes may be full or lose their power; each node then has a disk of its own
/// @param startTimeout the time that starting nodes get; they get more while they make progress ([StartPatience])
/// @param allowed texts of [LogRules][dev.ordeal.nemesis.system.LogRules]: a failure of a node with one of them is to be expected
/// @param notes receives sentences for the user, such as what the cluster found left over from an earlier run; called on any thread
/// @param diskKind of simulated Linux machines; other clusters ignore it
/// @param failures texts of lines that are failures in this run, beside those of the system
/// @param versions null unless the nodes are upgraded; `system` is then the new version, which also has the clients
public record ClusterSpec(
        int nodes,
        Path directory,
        TestedSystem system,
        long seed,
        boolean clocks,
        boolean disks,
        Duration startTimeout,
        List<String> allowed,
        Consumer<String> notes,
        DiskKind diskKind,
        List<String> failures,
        @Nullable NodeVersions versions) {
    public static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /// The greatest number of numbered nodes.
    public static final int MOST = 9;

    public ClusterSpec {
        if (nodes < 1 || (nodes > MOST && !system.services(1).areNamed())) {
            throw new IllegalArgumentException(
                    "a cluster has 1 to " + MOST + " nodes, not " + nodes);
        }
        directory = directory.toAbsolutePath().normalize();
        allowed = List.copyOf(allowed);
        failures = List.copyOf(failures);
    }

    /// A specification without further failures.
    public ClusterSpec(
            int nodes,
            Path directory,
            TestedSystem system,
            long seed,
            boolean clocks,
            boolean disks,
            Duration startTimeout,
            List<String> allowed,
            Consumer<String> notes,
            DiskKind diskKind) {
        this(
                nodes,
                directory,
                system,
                seed,
                clocks,
                disks,
                startTimeout,
                allowed,
                notes,
                diskKind,
                List.of(),
                null);
    }

    /// A specification with lenient disks.
    public ClusterSpec(
            int nodes,
            Path directory,
            TestedSystem system,
            long seed,
            boolean clocks,
            boolean disks,
            Duration startTimeout,
            List<String> allowed,
            Consumer<String> notes) {
        this(
                nodes,
                directory,
                system,
                seed,
                clocks,
                disks,
                startTimeout,
                allowed,
                notes,
                DiskKind.LENIENT);
    }

    /// A specification whose random parts need not be repeatable.
    public ClusterSpec(int nodes, Path directory, TestedSystem system) {
        this(nodes, directory, system, 1);
    }

    public ClusterSpec(int nodes, Path directory, TestedSystem system, long seed) {
        this(nodes, directory, system, seed, false, false, START_TIMEOUT, List.of(), note -> {});
    }

    public ClusterSpec withClocks() {
        return new ClusterSpec(
                nodes,
                directory,
                system,
                seed,
                true,
                disks,
                startTimeout,
                allowed,
                notes,
                diskKind,
                failures,
                versions);
    }

    public ClusterSpec withDisks() {
        return new ClusterSpec(
                nodes,
                directory,
                system,
                seed,
                clocks,
                true,
                startTimeout,
                allowed,
                notes,
                diskKind,
                failures,
                versions);
    }

    public ClusterSpec withDiskKind(DiskKind kind) {
        return new ClusterSpec(
                nodes,
                directory,
                system,
                seed,
                clocks,
                disks,
                startTimeout,
                allowed,
                notes,
                kind,
                failures,
                versions);
    }

    public ClusterSpec withStartTimeout(Duration timeout) {
        return new ClusterSpec(
                nodes, directory, system, seed, clocks, disks, timeout, allowed, notes, diskKind,
                failures, versions);
    }

    public ClusterSpec allowing(List<String> texts) {
        return new ClusterSpec(
                nodes,
                directory,
                system,
                seed,
                clocks,
                disks,
                startTimeout,
                texts,
                notes,
                diskKind,
                failures,
                versions);
    }

    public ClusterSpec failingOn(List<String> texts) {
        return new ClusterSpec(
                nodes,
                directory,
                system,
                seed,
                clocks,
                disks,
                startTimeout,
                allowed,
                notes,
                diskKind,
                texts,
                versions);
    }

    public ClusterSpec withNotes(Consumer<String> reader) {
        return new ClusterSpec(
                nodes,
                directory,
                system,
                seed,
                clocks,
                disks,
                startTimeout,
                allowed,
                reader,
                diskKind,
                failures,
                versions);
    }

    public ClusterSpec upgrading(NodeVersions both) {
        return with(system, both)
                .failingOn(
                        Stream.concat(failures.stream(), Stream.of(NodeVersions.UNFIT_JOB))
                                .toList());
    }

    /// The specification with only the version on which the nodes first start.
    public ClusterSpec atStart() {
        return versions == null ? this : with(versions.systemOf(NodeVersions.Version.OLD), null);
    }

    private ClusterSpec with(TestedSystem other, @Nullable NodeVersions both) {
        return new ClusterSpec(
                nodes,
                directory,
                other,
                seed,
                clocks,
                disks,
                startTimeout,
                allowed,
                notes,
                diskKind,
                failures,
                both);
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
    boolean isAbsent(NodeId node) {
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
