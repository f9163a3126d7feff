package dev.ordeal.junit;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.docker.DockerCluster;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.LiveClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.lifecycle.Startable;

/// Ordeal's Raft service as a Testcontainers module, with a container for each node. Use it as a `@Container` field to call the service
/// yourself, or let Ordeal [test it under faults][#testedBy].
///
/// It needs `dev.ordeal:ordeal-lab` and `org.testcontainers:testcontainers` on the class path. The first start builds the image.
public final class RaftCluster implements Startable {
    private final int nodes;
    private final AtomicLong clients = new AtomicLong();
    private Consumer<GenericContainer<?>> customizer = container -> {};
    private @Nullable String bug;
    private @Nullable Running running;

    private record Running(
            ClusterSpec spec, LiveCluster cluster, TestcontainersLauncher launcher) {}

    public RaftCluster(int nodes) {
        if (nodes < 1 || nodes > ClusterSpec.MOST) {
            throw new IllegalArgumentException(
                    "a cluster has 1 to " + ClusterSpec.MOST + " nodes, not " + nodes);
        }
        this.nodes = nodes;
    }

    /// Plants a bug in every node, as `ordeal run --bug` does.
    public RaftCluster withBug(String id) {
        if (!service().bugs().contains(id)) {
            throw new IllegalArgumentException(
                    "there is no planted bug \"%s\": choose one of %s"
                            .formatted(id, service().bugs()));
        }
        bug = id;
        return this;
    }

    /// Changes each container before it starts, with `withEnv`, `withLabel` or `withCreateContainerCmdModifier`. The cluster sets the
    /// command, the ports, the networks and the mounts itself.
    public RaftCluster withEachContainer(Consumer<GenericContainer<?>> change) {
        customizer = customizer.andThen(change);
        return this;
    }

    /// Describes a test of this cluster, which must then be [run][SystemOrdeal#run()]. The checks need empty nodes, so each run starts and
    /// removes its own containers, and leaves those of [#start()] alone.
    public SystemOrdeal testedBy(Ordeal ordeal) {
        return ordeal.system(system())
                .nodes(nodes)
                .cluster("docker")
                .builtIn(bug)
                .on((kind, spec, loop) ->
                        kind == RunSpec.ClusterKind.DOCKER
                                ? DockerCluster.create(
                                        spec, loop, new TestcontainersLauncher(customizer))
                                : LiveClusters.create(kind, spec, loop));
    }

    /// Starts all nodes with empty data, and returns when they have a leader.
    @Override
    public synchronized void start() {
        if (running != null) {
            return;
        }
        TestedSystem system = system();
        Path directory =
                ClusterException.attempt(
                        "create a temporary directory",
                        () -> Files.createTempDirectory("ordeal-raft"));
        ClusterSpec spec = new ClusterSpec(nodes, directory, system);
        TestcontainersLauncher launcher = new TestcontainersLauncher(customizer);
        EventLoop loop = new EventLoop();
        LiveCluster cluster = DockerCluster.create(spec, loop, launcher);
        running = new Running(spec, cluster, launcher);
        try {
            loop.runUntil(cluster.start());
            awaitLeader(cluster, loop);
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    private void awaitLeader(LiveCluster cluster, EventLoop loop) {
        long deadline = loop.nanos() + ClusterSpec.START_TIMEOUT.toNanos();
        while (loop.runUntil(cluster.status()).values().stream()
                        .filter(status -> status.leader().isPresent())
                        .count()
                < nodes) {
            if (loop.nanos() > deadline) {
                throw new ClusterException(
                        "the nodes elected no leader within "
                                + ClusterSpec.START_TIMEOUT.toSeconds()
                                + " s");
            }
            loop.after(50_000_000, loop::stop);
            loop.run();
        }
    }

    /// Removes the containers, their networks and their data.
    @Override
    public synchronized void stop() {
        Running stopping = running;
        running = null;
        if (stopping != null) {
            stopping.cluster.close();
            Folders.tryToDelete(stopping.spec.directory());
        }
    }

    /// The containers, in the order of the nodes.
    public List<GenericContainer<?>> containers() {
        return running().launcher.containers();
    }

    /// The gRPC address of each node. It stays the same when a container restarts.
    public List<Address> addresses() {
        LiveCluster cluster = running().cluster;
        return cluster.nodes().stream().map(cluster::clientAddress).toList();
    }

    /// Opens a client of one node, which the caller closes.
    ///
    /// @param index of the node, from 0
    public Client client(int index) throws Exception {
        Running started = running();
        return started.spec
                .system()
                .open(
                        started.cluster.placement(started.cluster.nodes().get(index)),
                        clients.getAndIncrement());
    }

    private synchronized Running running() {
        if (running == null) {
            throw new IllegalStateException(
                    "the cluster is not running: call start(), or annotate its field with @Container");
        }
        return running;
    }

    private TestedSystem system() {
        SimulatedSystem raft = service();
        return raft.onRealNodes(raft.tuning(), 1, true, Optional.ofNullable(bug)).orElseThrow();
    }

    private static SimulatedSystem service() {
        return SimulatedSystems.named(RunSpec.DEFAULT_SYSTEM)
                .orElseThrow(() ->
                        new ClusterException(
                                "RaftCluster needs dev.ordeal:ordeal-lab on the class path"));
    }
}
