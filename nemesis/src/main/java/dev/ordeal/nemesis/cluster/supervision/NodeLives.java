package dev.ordeal.nemesis.cluster.supervision;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.DesiredState;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.cluster.disks.Damage;
import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.ElectionTimeouts;
import dev.ordeal.nemesis.system.TestedSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Starts, pauses and ends the nodes of a live cluster, and waits until they serve. Blocks. Changes of the same node never overlap;
/// the wait for it may go on beside them.
public final class NodeLives {
    private static final Duration TELL_WAIT = Duration.ofSeconds(10);

    /// How long a node is awaited while it is [hindered][#isHindered], or twice the slowest start.
    private static final Duration HINDERED_WAIT = Duration.ofSeconds(5);

    /// A node with a damaged file refuses it if it does not serve within this time, or three times the slowest start.
    private static final Duration REPAIR_WAIT = Duration.ofSeconds(15);

    /// When a node has failed to start, the others are awaited for this much longer, so that the error names the same node each time.
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

    private final ClusterSpec spec;
    private final NodeHost host;
    private final NodeWatch watch;
    private final Damage damage;
    private final NodeDisks disks;
    private final Containers containers;

    /// The state into which each node was last brought. If its process is in another state, something else caused that.
    private final Map<NodeId, Life> driven = new ConcurrentHashMap<>();

    private final Map<NodeId, Boolean> inElectionStorm = new ConcurrentHashMap<>();

    /// The nodes that have served. If one ends while it starts again, the watch reports that, and the run goes on.
    private final Set<NodeId> served = ConcurrentHashMap.newKeySet();

    /// The nodes that somebody waits for.
    private final Map<NodeId, Start> starting = new ConcurrentHashMap<>();

    /// The time limits of the nodes that do not serve yet, for the progress line.
    private final Map<NodeId, StartPatience> limits = new ConcurrentSkipListMap<>();

    /// The nodes that were hindered for so long that nobody waits for them any more, or that their policy has restarted.
    private final Set<NodeId> overdue = ConcurrentHashMap.newKeySet();

    /// The nodes that a fault ended before they had served. They count as if they had.
    private final Set<NodeId> interrupted = ConcurrentHashMap.newKeySet();

    /// The nodes that are in their grace period.
    private final Set<NodeId> stopping = ConcurrentHashMap.newKeySet();

    /// The nodes with a damaged file that do not serve. They may run, also because their engine keeps restarting them.
    private final Set<NodeId> refusing = ConcurrentHashMap.newKeySet();

    private final AtomicInteger endsInProgress = new AtomicInteger();

    private volatile boolean pausesStarts;

    private final AtomicLong slowestStartNanos = new AtomicLong();
    private volatile DesiredState desired = DesiredState.of(List.of());

    /// A node was started or resumed at this time.
    public record Start(NodeId node, long nanos) {}

    public NodeLives(
            ClusterSpec spec,
            NodeHost host,
            NodeWatch watch,
            Damage damage,
            NodeDisks disks,
            Containers containers) {
        this.spec = spec;
        this.host = host;
        this.watch = watch;
        this.damage = damage;
        this.disks = disks;
        this.containers = containers;
    }

    /// From now on a node is paused at once, even while it starts.
    public void pauseStarts() {
        pausesStarts = true;
    }

    public boolean wasStarted(NodeId node) {
        return driven.containsKey(node);
    }

    /// Waits for the nodes that a fault has ended in their first start.
    public void awaitInterrupted() throws InterruptedException {
        long deadline = System.nanoTime() + spec.startTimeout().toNanos();
        while (interrupted.stream()
                        .anyMatch(node -> !served.contains(node) && !watch.hasEnded(node))
                && System.nanoTime() < deadline) {
            Thread.sleep(10);
        }
    }

    /// Returns the wait for the nodes that do not serve yet, with the latest of their limits; empty if there are none.
    public Optional<Wait> findWait() {
        Map<NodeId, StartPatience> current = new TreeMap<>(limits);
        String names = current.keySet().stream().map(NodeId::name).collect(joining(", "));
        return current.values().stream()
                .map(limit -> limit.toWait(names + " to serve"))
                .max(Comparator.comparingLong(Wait::untilNanos));
    }

    /// Starts the time limit of a node that does not serve yet. Call [#endLimit] when the wait for it is over.
    StartPatience beginLimit(NodeId node, Path written) {
        StartPatience limit =
                new StartPatience(spec.startTimeout(), List.of(written), System.nanoTime());
        limits.put(node, limit);
        return limit;
    }

    void endLimit(NodeId node) {
        limits.remove(node);
    }

    public boolean isRunning(NodeId node) {
        return driven.get(node) == Life.RUNNING && !watch.hasEnded(node);
    }

    public boolean isDown(NodeId node) {
        return driven.get(node) == Life.DEAD;
    }

    /// Brings nodes into a state, and waits for none. A node that is starting gets its pause and its time-outs in a later call.
    ///
    /// @return the starts, which the caller must [await][#awaitServing(List)]
    public List<Start> reach(List<NodeId> nodes, DesiredState state) throws InterruptedException {
        desired = state;
        return Workers.ofEach(nodes, this::reach).values().stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /// Ends a node that has refused a damaged file, and gives it the file back. If that is not possible, or did not help, it stays down.
    private void restoreIfRefused(NodeId node) {
        if (!damage.files.isAtRisk(node)
                || driven.get(node) != Life.RUNNING
                || starting.containsKey(node)
                || isStopping(node)
                || disks.isUnwritable(node)
                || !(refusing.contains(node) || host.life(node) == Life.DEAD)) {
            return;
        }
        String lastWords = watch.of(node).lastWords();
        kill(node);
        if (!damage.files.restore(node)) {
            damage.giveUp(node, lastWords);
        }
    }

    private Optional<Start> reach(NodeId node) {
        restoreIfRefused(node);
        Life current = driven.getOrDefault(node, Life.DEAD);
        Life wanted = desired.life(node);
        if (isStopping(node) && !desired.killed().contains(node)) {
            return Optional.empty();
        }
        if (wanted == Life.DEAD) {
            kill(node);
            return Optional.empty();
        }
        if (pausesStarts && wanted == Life.PAUSED) {
            starting.remove(node);
        }
        if (starting.containsKey(node)
                || spec.isAbsent(node)
                || damage.lost().contains(node)
                || containers.is(node, RestartState.Status.COMPLETED)) {
            return Optional.empty();
        }
        if (current == Life.DEAD) {
            launch(node, /* byPolicy= */ false);
            return Optional.of(noteStart(node));
        }
        if (current == Life.PAUSED && wanted == Life.RUNNING) {
            host.resume(node);
            return Optional.of(noteStart(node));
        }
        if (current == Life.RUNNING && wanted == Life.PAUSED) {
            host.pause(node);
            driven.put(node, Life.PAUSED);
        }
        reachTimeouts(node, desired.inElectionStorm().contains(node));
        return Optional.empty();
    }

    private void launch(NodeId node, boolean byPolicy) {
        inElectionStorm.remove(node);
        // A node that refuses a damaged file does so after each restart, and the engine's nodes are
        // not awaited then.
        if (!byPolicy || !containers.isOnEngine(node)) {
            refusing.remove(node);
        }
        if (containers.isOnEngine(node)) {
            // The watch must not take this start, which takes a while, for somebody else's.
            watch.of(node).ending();
        }
        watch.of(node).starting();
        // An attached node runs already at its first start, and may lead.
        if (wasStarted(node)) {
            watch.leader.noteStart(node);
        }
        host.start(node);
        containers.started(node, byPolicy);
        watch.of(node).started();
    }

    /// For a caller that does the waiting itself, and then calls [#noteServed] or [#noteEndWhileStarting].
    void startFirst(NodeId node) {
        launch(node, /* byPolicy= */ false);
        driven.put(node, Life.RUNNING);
    }

    void noteServed(NodeId node, long waitedNanos) {
        served.add(node);
        slowestStartNanos.accumulateAndGet(waitedNanos, Math::max);
    }

    /// Starts a container again whose back-off is over. One that a fault has killed meanwhile stays down until the fault is lifted.
    ///
    /// @return false if it is paused, so that the restart is still due
    boolean restartByPolicy(NodeId node) {
        if (driven.get(node) == Life.RUNNING) {
            if (!containers.isOnEngine(node)) {
                host.kill(node);
            }
            launch(node, /* byPolicy= */ true);
            overdue.add(node);
        }
        return driven.get(node) != Life.PAUSED;
    }

    /// Whether it has ended by itself, and is missed.
    public boolean isGone(NodeId node) {
        return watch.hasEnded(node) && !containers.mayBeDown(node);
    }

    private Start noteStart(NodeId node) {
        Start start = new Start(node, System.nanoTime());
        driven.put(node, Life.RUNNING);
        overdue.remove(node);
        starting.put(node, start);
        return start;
    }

    /// Waits again for the running nodes that did not serve while they were hindered.
    public void awaitOverdue() throws InterruptedException {
        List<NodeId> running =
                overdue.stream().filter(node -> driven.get(node) == Life.RUNNING).toList();
        awaitServing(running.stream().map(this::noteStart).toList());
    }

    /// Only for running nodes; others are set when they start.
    private void reachTimeouts(NodeId node, boolean storm) {
        if (!(spec.system() instanceof ElectionTimeouts timeouts)
                || driven.get(node) != Life.RUNNING
                || inElectionStorm.getOrDefault(node, false) == storm) {
            return;
        }
        long deadline = System.nanoTime() + TELL_WAIT.toNanos();
        while (true) {
            try {
                timeouts.storm(host.outside(node), storm, Duration.ofSeconds(1));
                inElectionStorm.put(node, storm);
                return;
            } catch (IOException e) {
                if (host.life(node) == Life.DEAD || Thread.currentThread().isInterrupted()) {
                    return; // It ended earlier by itself; the probe will show that.
                }
                if (System.nanoTime() > deadline) {
                    throw new ClusterException(
                            "%s did not accept the change of its election timeouts: %s"
                                    .formatted(node, e.getMessage()),
                            e);
                }
            }
            LockSupport.parkNanos(10_000_000);
        }
    }

    /// Waits until each node is ready or has ended, or for [#HINDERED_WAIT] if it is hindered. A node that fails to start ends the wait
    /// for the others, which may be waiting for it.
    public void awaitServing(List<Start> starts) throws InterruptedException {
        Map<NodeId, Start> byNode = new TreeMap<>();
        starts.forEach(start -> byNode.put(start.node, start));
        AtomicLong giveUpNanos = new AtomicLong(Long.MAX_VALUE);
        Workers.forEach(
                byNode.keySet(),
                node -> {
                    Start start = Objects.requireNonNull(byNode.get(node));
                    try {
                        awaitServing(start, giveUpNanos::get);
                    } catch (ClusterException failure) {
                        giveUpNanos.accumulateAndGet(
                                System.nanoTime() + AFTER_FAILURE.toNanos(), Math::min);
                        throw failure;
                    } finally {
                        endLimit(node);
                        starting.remove(node, start);
                    }
                });
    }

    private void awaitServing(Start start, LongSupplier giveUpNanos) {
        NodeId node = start.node;
        boolean wasHindered = false;
        StartPatience patience = beginLimit(node, spec.nodeDirectory(node));
        while (true) {
            long waited = System.nanoTime() - start.nanos;
            Optional<String> whyNot = whyNotReady(node);
            boolean isDead = whyNot.isPresent() && host.life(node) == Life.DEAD;
            if (!start.equals(starting.get(node))) {
                return; // A change has ended it.
            }
            if (whyNot.isEmpty()) {
                if (!wasHindered) {
                    slowestStartNanos.accumulateAndGet(waited, Math::max);
                }
                served.add(node);
                noteDataRead(node);
                return;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("closed while " + node + " was starting");
            }
            if (isDead) {
                if (damage.files.isUnproven(node)) {
                    refusing.add(node);
                }
                noteEndWhileStarting(node);
                return;
            }
            if (start.nanos + waited > giveUpNanos.getAsLong()) {
                return;
            }
            if (isHindered(node)) {
                wasHindered = true;
                patience = null;
                if (waited > Math.max(HINDERED_WAIT.toNanos(), 2 * slowestStartNanos.get())) {
                    overdue.add(node);
                    return;
                }
            } else if (damage.files.isUnproven(node)) {
                if (waited > Math.max(REPAIR_WAIT.toNanos(), 3 * slowestStartNanos.get())) {
                    refusing.add(node);
                    return;
                }
            } else if (patience == null) {
                patience = beginLimit(node, spec.nodeDirectory(node));
            } else if (!containers.hasTimeLeft(node) && patience.isOver(System.nanoTime())) {
                throw new ClusterException.ProgramFailed(
                        node,
                        "%s %s %s s after it was started: %s; %s"
                                .formatted(
                                        node,
                                        notServing(node),
                                        waited / 1_000_000_000,
                                        whyNot.get(),
                                        watch.of(node).lastWords()));
            }
            // Where a look is dear, many of them would delay the start.
            LockSupport.parkNanos(host.readyInterval().toNanos());
        }
    }

    /// A node that serves has not refused its data. If that is damaged, the node may still find out later.
    private void noteDataRead(NodeId node) {
        boolean wasFlipped = damage.hasUnreadFlip(node);
        boolean wasDamaged = damage.files.isUnproven(node);
        damage.read(node);
        boolean isRestored = damage.files.served(node);
        if (wasFlipped || (wasDamaged && !isRestored)) {
            watch.of(node).excuse(Excuse.DAMAGE_FOUND_LATER);
        }
        if (wasFlipped) {
            watch.of(node).noExcuse(Excuse.BIT_FLIPPED);
        }
        if (wasDamaged) {
            watch.of(node).noExcuse(Excuse.FILE_DAMAGED);
        }
    }

    private String notServing(NodeId node) {
        Address client = host.outside(node).listen().get(TestedSystem.CLIENT);
        return client == null
                ? "is not ready"
                : "does not serve at " + client + ", where clients connect,";
    }

    /// Whether the node may be waiting for something that a fault withholds. Some systems serve only with most or all of their nodes.
    private boolean isHindered(NodeId node) {
        return desired.hindersStarts()
                || (served.contains(node) && driven.keySet().stream().anyMatch(this::isGone));
    }

    void noteEndWhileStarting(NodeId node) {
        String lastWords = watch.of(node).lastWords();
        if (damage.explains(node, lastWords)) {
            driven.put(node, Life.DEAD);
        } else if (!disks.isUnwritable(node)
                && !served.contains(node)
                && !interrupted.contains(node)
                && !containers.isRecoveringOnEngine(node)) {
            throw new ClusterException.ProgramFailed(
                    node, node + " ended while starting: " + lastWords);
        }
    }

    public StartPatience patience(List<NodeId> starting) {
        return new StartPatience(
                spec.startTimeout(),
                starting.stream().map(spec::nodeDirectory).toList(),
                System.nanoTime());
    }

    public void kill(NodeId node) {
        if (!isDown(node)) {
            end(node, host::kill);
        }
    }

    /// Kills a node, which is then lost: no change starts it again.
    public void abandon(NodeId node) {
        kill(node);
        damage.giveUp(node, "it was killed for good");
    }

    /// Ends a node in this way, unless it is lost already. The next change starts it, if it shall run.
    public void end(NodeId node, Consumer<NodeId> how) {
        if (driven.containsKey(node) && !spec.isAbsent(node) && !damage.lost().contains(node)) {
            if (isStopping(node) && host.life(node) == Life.DEAD) {
                watch.of(node).reportCrashInStop();
            }
            expectEnd(node);
            endsInProgress.incrementAndGet();
            try {
                how.accept(node);
            } catch (ClusterException e) {
                if (isRunning(node)) {
                    watch.of(node).started(); // It may have survived, and must not crash unseen.
                }
                throw e;
            } finally {
                watch.of(node).noteDown();
                endsInProgress.decrementAndGet();
            }
            driven.put(node, Life.DEAD);
            if (stopping.remove(node)) {
                watch.of(node).noExcuse(Excuse.STOPPING);
            }
        }
    }

    /// Whether a node has gone down since this time, or is going down now, so that its connections were closed.
    public boolean hasAnyEndedSince(long nanos) {
        return endsInProgress.get() > 0
                || driven.keySet().stream().anyMatch(node -> hasEndedSince(node, nanos));
    }

    /// The host is asked only about a node that may exit without a violation, because a question may be slow.
    private boolean hasEndedSince(NodeId node, long nanos) {
        NodeWatch.Watched watched = watch.of(node);
        boolean mayHaveExitedUnseen =
                driven.get(node) == Life.RUNNING && !watch.hasEnded(node) && watched.hasExcuse();
        return (mayHaveExitedUnseen && host.life(node) == Life.DEAD)
                || watched.wentDownSince(nanos);
    }

    private void expectEnd(NodeId node) {
        starting.remove(node);
        if (!served.contains(node)) {
            interrupted.add(node);
        }
        watch.of(node).ending();
    }

    /// Sends a node its stop signal. Changes leave it alone until it is [killed][#kill].
    ///
    /// @return false if it was down or stopping already
    boolean beginStop(NodeId node) {
        if (!wasStarted(node) || isDown(node) || isStopping(node)) {
            return false;
        }
        expectEnd(node);
        if (host.life(node) == Life.DEAD) {
            kill(node);
            return false;
        }
        stopping.add(node);
        watch.of(node).excuse(Excuse.STOPPING);
        if (driven.put(node, Life.RUNNING) == Life.PAUSED) {
            host.resume(node);
        }
        host.sendStopSignal(node);
        return true;
    }

    boolean isStopping(NodeId node) {
        return stopping.contains(node);
    }

    public boolean isReady(NodeId node) {
        return whyNotReady(node).isEmpty();
    }

    Optional<String> whyNotReady(NodeId node) {
        return containers
                .of(node)
                .flatMap(container -> container.readiness().whyNot())
                .or(() -> whyNoAnswer(node));
    }

    private Optional<String> whyNoAnswer(NodeId node) {
        try {
            return spec.systemOf(node).ready(host.outside(node), Duration.ofSeconds(1))
                    ? Optional.empty()
                    : Optional.of("it does not answer");
        } catch (IOException e) {
            return Optional.of(Objects.requireNonNullElse(e.getMessage(), "it does not answer"));
        }
    }

    /// Ends a node whose version changes. The next change starts it, even if it has never run.
    public void retire(NodeId node) {
        kill(node);
        driven.put(node, Life.DEAD);
    }
}
