package dev.ordeal.junit;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.FaultLifted;
import dev.ordeal.checker.history.NemesisEvent.FaultProbed;
import dev.ordeal.checker.history.NemesisEvent.FaultRef;
import dev.ordeal.checker.history.NemesisEvent.LiftProbed;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Injects faults into the nodes of a test while its clients work. The seed chooses them. They strike one after the other.
final class Chaos implements AutoCloseable {
    private static final long MIN_GAP_MILLIS = 300;
    private static final long MAX_GAP_MILLIS = 1_000;

    /// A fault that strikes a node before it has answered a client again would test nothing.
    private static final long MAX_SILENCE_MILLIS = 10_000;

    private final Recorder recorder;
    private final Function<EventLoop, LiveCluster> nodes;
    private final boolean startsThem;
    private final SplittableRandom random;
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);
    private final CountDownLatch calm = new CountDownLatch(1);
    private final CountDownLatch ends = new CountDownLatch(1);
    private volatile @Nullable LiveCluster running;
    private volatile List<Fault> faults = List.of();
    private final Thread thread;
    private int strikes;
    private final AtomicInteger effective = new AtomicInteger();
    private volatile @Nullable RuntimeException failure;

    /// @param starts whether the cluster starts the nodes, and so ends them, too
    Chaos(Recorder recorder, Function<EventLoop, LiveCluster> nodes, boolean starts, long seed) {
        this.recorder = recorder;
        this.nodes = nodes;
        this.startsThem = starts;
        this.random = new SplittableRandom(seed);
        this.thread = Thread.ofPlatform().name("chaos").daemon().unstarted(this::rage);
    }

    Chaos begin() {
        thread.start();
        await(begun);
        throwFailure();
        return this;
    }

    void faults(String list) {
        LiveCluster cluster = Objects.requireNonNull(running, "begin first");
        List<Fault> wanted = Faults.parse(list, fault -> cluster.whyUnsupported(fault).isEmpty());
        for (Fault fault : wanted) {
            Optional<String> why = cluster.whyUnsupported(fault);
            if (why.isPresent()) {
                throw new IllegalArgumentException(fault.text() + " is not possible: " + why.get());
            }
        }
        faults = wanted;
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

    boolean wasInVain() {
        return !faults.isEmpty() && effective.get() == 0;
    }

    private void rage() {
        EventLoop loop = new EventLoop();
        try (LiveCluster cluster = nodes.apply(loop)) {
            long origin = System.nanoTime() - recorder.nanos();
            cluster.onNodeFailure(it -> recorder.nemesis(it.at(it.timeNanos() - origin)));
            cluster.onIncident(incident -> recordIncident(incident.shiftedBy(-origin)));
            loop.runUntil(cluster.start());
            running = cluster;
            begun.countDown();
            while (!isOverWithin(10)) {
                if (!faults.isEmpty() && awaitSuccess() && !pause(MIN_GAP_MILLIS, MAX_GAP_MILLIS)) {
                    strike(loop, cluster);
                }
            }
            if (startsThem) {
                calm.countDown();
                await(ends);
            }
            loop.runUntil(cluster.lookAtNodes());
        } catch (RuntimeException e) {
            failure = e;
        } catch (Error e) {
            failure = new IllegalStateException("the thread that injects faults failed: " + e, e);
        } finally {
            begun.countDown();
            calm.countDown();
        }
    }

    /// An incident that would end a run fails the test with an error, so that it neither passes nor reports a violation.
    private void recordIncident(Incident incident) {
        recorder.nemesis(incident.toEvent(incident.toNanos()));
        if (incident.kind().endsRun()) {
            throw new ClusterException.EnvironmentFailed(incident.sentence());
        }
    }

    /// @return false if the chaos has ended
    private boolean awaitSuccess() {
        long before = recorder.succeeded.get();
        for (long waited = 0; waited < MAX_SILENCE_MILLIS; waited += 10) {
            if (recorder.succeeded.get() != before) {
                return true;
            }
            if (isOverWithin(10)) {
                return false;
            }
        }
        return true;
    }

    /// @return whether the chaos has ended
    private boolean pause(long minMillis, long maxMillis) {
        return isOverWithin(random.nextLong(minMillis, maxMillis + 1));
    }

    private boolean isOverWithin(long millis) {
        try {
            return over.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private void strike(EventLoop loop, LiveCluster cluster) {
        Fault fault = faults.get(random.nextInt(faults.size()));
        Optional<Course> course = fault.aim(cluster.nodes(), Optional.empty(), random);
        if (course.isEmpty()) {
            return;
        }
        FaultRef ref = new FaultRef(++strikes, fault.kind(), fault.text(), fault.variant(), "");
        for (Course.Step step : course.get().steps()) {
            Injection injection = step.injection();
            List<String> hit = injection.nodes().stream().map(NodeId::name).toList();
            loop.runUntil(cluster.strike(injection));
            long struckNanos = recorder.nanos();
            recorder.nemesis(new FaultInjected(struckNanos, ref, hit, cut(injection), List.of()));
            ProbeResult struck = loop.runUntil(cluster.probe(injection, true));
            boolean works = struck.asExpected();
            recorder.nemesis(new FaultProbed(recorder.nanos(), ref, works, struck.evidence()));
            effective.addAndGet(works ? 1 : 0);
            var unused = pause(fault.lasting().minMillis(), fault.lasting().maxMillis());
            loop.runUntil(cluster.heal(injection));
            recorder.nemesis(new FaultLifted(recorder.nanos(), ref, hit));
            ProbeResult healed = loop.runUntil(cluster.probe(injection, false));
            boolean lifted = healed.asExpected();
            recorder.nemesis(new LiftProbed(recorder.nanos(), ref, lifted, healed.evidence()));
        }
    }

    private static List<Direction> cut(Injection injection) {
        Collection<Link> links = injection instanceof Injection.Cut(var cut) ? cut : List.of();
        return links.stream().map(it -> new Direction(it.from().name(), it.to().name())).toList();
    }

    /// Lifts all faults, and waits until that is complete. Nodes that were started here run on.
    void calm() {
        over.countDown();
        await(calm);
        throwFailure();
    }

    @Override
    public void close() {
        over.countDown();
        ends.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throwFailure();
    }
}
