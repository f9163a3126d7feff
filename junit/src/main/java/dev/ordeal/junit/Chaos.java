package dev.ordeal.junit;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Attached;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.execute.ExternalRun;
import dev.ordeal.workloads.plan.ExternalPlans;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.run.control.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The thread that owns the cluster of a test with clients of its own. When the first of their calls has succeeded, it lets the runner
/// inject the requested faults, heal them, and record both.
final class Chaos implements AutoCloseable {
    /// Numbers the names under which plans find the systems of tests that run at the same time.
    private static final AtomicLong SYSTEMS = new AtomicLong();

    private final Recorder recorder;
    private final TestedSystem system;
    private final Function<EventLoop, LiveCluster> nodes;
    private final Supplier<Duration> time;
    private final long seed;
    private final Thread thread;
    final OwnClients clients;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch healed = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable LiveCluster running;

    /// Null until the test requests a fault.
    private volatile @Nullable FaultChoice choice;

    private volatile @Nullable RuntimeException failure;

    /// The faults as the test has named them, and their variants that the cluster can inject.
    private record FaultChoice(String requested, List<Fault> faults) {}

    /// @param time supplies the planned time of the faults, which the test may set later
    Chaos(
            Recorder recorder,
            TestedSystem system,
            Function<EventLoop, LiveCluster> nodes,
            Supplier<Duration> time,
            long seed) {
        this.recorder = recorder;
        this.system = system;
        this.nodes = nodes;
        this.time = time;
        this.seed = seed;
        this.clients = recorder.watchClients();
        this.thread = Thread.ofPlatform().name("chaos").daemon().unstarted(this::runCluster);
        // The planner looks systems up, and must not load them again with the classes of each seed.
        thread.setContextClassLoader(Chaos.class.getClassLoader());
    }

    /// Starts the nodes or attaches to them, and returns when they accept connections.
    void begin() {
        thread.start();
        await(begun);
        throwFailure();
    }

    /// Requests faults, as `--faults` takes them.
    void request(String list) {
        if (choice != null || clients.haveStopped()) {
            throw new IllegalStateException(
                    "name all faults of a test in one call, before ordeal.run(…): \"kill,pause\"");
        }
        LiveCluster cluster = Objects.requireNonNull(running, "begin first");
        List<Fault> wanted = Faults.parse(list, fault -> cluster.whyUnsupported(fault).isEmpty());
        for (Fault fault : wanted) {
            Optional<String> why = cluster.whyUnsupported(fault);
            if (why.isPresent()) {
                throw new IllegalArgumentException(fault.text() + " is not possible: " + why.get());
            }
        }
        choice = wanted.isEmpty() ? null : new FaultChoice(list, wanted);
    }

    boolean hasFaults() {
        return choice != null;
    }

    /// Whether the clients must go on, because faults are still to come, or the healed cluster has not served them yet.
    boolean needsClients() {
        return isDue() && healed.getCount() > 0 && !clients.haveStopped();
    }

    /// A fault that strikes before the cluster has answered a client would test nothing.
    private boolean isDue() {
        return hasFaults() && clients.answers() > 0;
    }

    private void runCluster() {
        EventLoop loop = new EventLoop();
        try (LiveCluster cluster = nodes.apply(loop)) {
            listenOutsideRun(cluster);
            loop.runUntil(cluster.start());
            cluster.beginLoad();
            running = cluster;
            begun.countDown();
            boolean isDue =
                    loop.runUntil(
                            new Polling(loop).until(now -> clients.haveStopped(), this::isDue));
            if (isDue) {
                runFaults(cluster, loop);
            }
            // The test may stop its own nodes as soon as its clients have ended. Ours run on.
            boolean outlivesClients = !(system instanceof Attached);
            if (outlivesClients) {
                healed.countDown();
                await(closed);
            }
            if (outlivesClients || !isDue) {
                loop.runUntil(cluster.lookAtNodes());
            }
        } catch (RuntimeException e) {
            failure = e;
        } catch (Error e) {
            failure = new IllegalStateException("the thread that injects faults failed: " + e, e);
        } finally {
            begun.countDown();
            healed.countDown();
        }
    }

    /// Records the failures of nodes and of the environment until a runner does. An incident that would end a run fails the test
    /// with an error.
    private void listenOutsideRun(LiveCluster cluster) {
        long origin = recorder.originNanos;
        cluster.onNodeFailure(failed -> recorder.nemesis(failed.at(failed.timeNanos() - origin)));
        cluster.onIncident(incident -> {
            recorder.nemesis(incident.shiftedBy(-origin).toEvent(incident.toNanos() - origin));
            if (incident.kind().endsRun()) {
                throw new ClusterException.EnvironmentFailed(incident.sentence());
            }
        });
    }

    private void runFaults(LiveCluster cluster, EventLoop loop) {
        FaultChoice chosen = Objects.requireNonNull(choice);
        String name = "nodes-of-test-" + SYSTEMS.incrementAndGet();
        ClusterKind kind = system instanceof Attached ? ClusterKind.ATTACH : ClusterKind.ONE_JVM;
        Instances.add(name, () -> system);
        try {
            SystemSpec spec = new SystemSpec(name, kind, cluster.nodes().size());
            Scenario plan =
                    ExternalPlans.draw(spec, chosen.requested, chosen.faults, time.get(), seed);
            new ExternalRun(cluster, loop, new NemesisLog(recorder), recorder.originNanos)
                    .run(plan, clients);
        } finally {
            Instances.remove(name);
        }
    }

    /// Tells the runner that the clients have stopped, and waits until all faults are lifted. Nodes that were started here run on.
    void awaitHealing() {
        clients.noteStopped();
        await(healed);
        throwFailure();
    }

    @Override
    public void close() {
        clients.noteStopped();
        closed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throwFailure();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void throwFailure() {
        RuntimeException thrown = failure;
        if (thrown != null) {
            throw thrown;
        }
    }
}
