package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.CatchUpResult;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Absences;
import dev.ordeal.workloads.plan.Absences.Absence;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import dev.ordeal.workloads.workload.ProbeRound;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Makes a node catch up, and then reads from it:
///
/// ```
///                   during the strike            after it
/// the other nodes   each kind of change, writes  a transfer of leadership, or a takeover
/// the laggard       away                         catches up, leads, answers reads of all keys
/// ```
///
/// Most systems answer reads at the leader, so the state of a follower shows only once it leads. The load is paused throughout, because
/// it would overwrite what the node has got wrong.
///
/// If a snapshot was sent, all this is done again, with a restart between the snapshot and the takeover. One absence cannot test both:
/// a restart wipes a wrong state from memory, and reads that go through the log make the node store a snapshot of its own.
final class CatchUpProbe {
    /// The time in which each node applies the first values of the keys, which a wrong catch-up would then keep.
    private static final long SETTLE_NANOS = 500_000_000L;

    /// The longest wait for a snapshot after the node's return, and the time in which it then installs it.
    private static final long SNAPSHOT_NANOS = 15_000_000_000L;

    private static final long INSTALL_NANOS = 2_000_000_000L;

    private static final long FILL_DELAY_IN_REAL_TIME = 1_000_000_000L;
    private static final long FILL_DELAY_IN_SIMULATION = 5_000_000_000L;

    private static final int TAKEOVERS_IN_REAL_TIME = 3;
    private static final int TAKEOVERS_IN_SIMULATION = 8;

    private final RunSpec spec;
    private final ProbePlanner planner;
    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final Isolations isolations;
    private final Absences absences;
    private final ProbeStrikes strikes;
    private final RetryProbe retries;
    private final Optional<Fault> restart;
    private boolean hasResult;

    CatchUpProbe(
            Scenario scenario,
            ProbePlanner planner,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            Isolations isolations,
            ProbeStrikes strikes,
            RetryProbe retries) {
        this.spec = scenario.spec();
        this.planner = planner;
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.isolations = isolations;
        this.absences = new Absences(spec.services().nodes(), spec.faults());
        this.strikes = strikes;
        this.retries = retries;
        this.restart = planner.planHardestCases().selectRestart();
    }

    /// Aims a strike at a follower if its fault can hit one. Consecutive seeds choose different followers.
    Course aim(Strike strike, Course drawn, Optional<NodeId> named) {
        return aimAtFollower(strike.fault(), named).map(Absence::course).orElse(drawn);
    }

    private Optional<Absence> aimAtFollower(Fault fault, Optional<NodeId> named) {
        NodeId leader = isolations.choice.guessLeaders(named).getFirst();
        List<NodeId> candidates = new ArrayList<>(cluster.clientNodes());
        Collections.rotate(candidates, -Math.floorMod(spec.seed(), candidates.size()));
        candidates.remove(leader);
        candidates.add(leader);
        candidates.removeIf(node -> !cluster.roles().mayLead(node));
        return candidates.stream()
                .flatMap(node ->
                        absences
                                .aim(
                                        fault,
                                        leader,
                                        away ->
                                                away.contains(node)
                                                        && (node.equals(leader)
                                                                || !away.contains(leader)))
                                .stream())
                .findFirst();
    }

    /// Returns what a strike takes away; empty if that is no minority with clients, or an earlier strike has done the probe.
    Optional<Absence> findAbsence(Strike strike, Course course, Optional<NodeId> leader) {
        return absences.classify(strike.fault(), course, leader)
                .filter(absence -> !hasResult && cluster.clientNodes().containsAll(absence.away()));
    }

    StrikeProbe newProbe(ProbeTurns.Turn turn, Absence absence) {
        return new Probe(turn, absence);
    }

    /// Returns how long a node is away before the others fill their logs: long enough for the leader to miss it.
    private long computeFillDelayNanos() {
        return Math.max(
                spec.cluster().isRealTime() ? FILL_DELAY_IN_REAL_TIME : FILL_DELAY_IN_SIMULATION,
                isolations.failoverNanos());
    }

    private int countTakeovers() {
        if (isolations.choice.hasFixedLeader() || !cluster.lost().isEmpty()) {
            return 0;
        }
        return spec.cluster().isRealTime() ? TAKEOVERS_IN_REAL_TIME : TAKEOVERS_IN_SIMULATION;
    }

    /// @param awaitWrite makes a change at one of the given nodes, and completes with whether one answered in time
    Promotion newPromotion(Function<List<NodeId>, CompletableFuture<Boolean>> awaitWrite) {
        Promotion.Means means =
                new Promotion.Means(
                        planner.allowsTransfer(),
                        absences,
                        countTakeovers(),
                        planner.killsAllNodes());
        return new Promotion(
                cluster,
                calls,
                strikes,
                load,
                cluster.roles().selectVoters(cluster.nodes()),
                means,
                awaitWrite);
    }

    /// The probe at one strike.
    private final class Probe implements StrikeProbe {
        private final ProbeTurns.Turn turn;
        private final Absence absence;

        /// Null if the cluster did not answer before the strike.
        private @Nullable Attempt first;

        Probe(ProbeTurns.Turn turn, Absence absence) {
            this.turn = turn;
            this.absence = absence;
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return turn.takeRounds()
                    .thenCompose(taken -> {
                        calls.keys.borrowed.pauseLoad(turn.rounds().isPresent());
                        return recovery.delayStrikesUntil(load.waitFor(SETTLE_NANOS), load);
                    });
        }

        @Override
        public void beginDuringStrike() {
            turn.rounds()
                    .ifPresent(rounds -> {
                        first = new Attempt(absence, rounds, rounds.first(), false);
                        first.beginChanges();
                    });
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            return first == null
                    ? completedFuture(null)
                    : recovery.delayStrikesUntil(
                            recovery.track(
                                    "writes while %s is away".formatted(first.laggard),
                                    isolations.computePatienceNanos(),
                                    first.awaitChanges()),
                            load);
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            Attempt attempt = first;
            if (attempt == null) {
                return turn.finish(List.of());
            }
            CompletableFuture<Void> probed =
                    attempt.readAfterReturn()
                            .thenCompose(read ->
                                    attempt.hasLed && attempt.hadSnapshot && restart.isPresent()
                                            ? repeatWithRestart(attempt.laggard)
                                            : completedFuture(null));
            return recovery.delayStrikesUntil(probed, load)
                    .thenCompose(done -> turn.finish(attempt.changes.listAnswered()));
        }

        private CompletableFuture<Void> repeatWithRestart(NodeId formerLaggard) {
            // The faults of a takeover have just been lifted, and their nodes must rejoin first.
            return load.waitFor(2 * SETTLE_NANOS)
                    .thenCompose(rested -> calls.findLeader())
                    .thenCompose(found -> {
                        NodeId leader = found.orElse(formerLaggard);
                        return aimAtFollower(absence.fault(), Optional.of(leader))
                                .filter(again -> !load.isOver())
                                .map(this::runWithRestart)
                                .orElseGet(() -> completedFuture(null));
                    });
        }

        private CompletableFuture<Void> runWithRestart(Absence again) {
            PreparedRounds rounds = turn.rounds().orElseThrow();
            Attempt attempt = new Attempt(again, rounds, rounds.late(), true);
            Running strike = strikes.begin(again.fault(), again.course());
            return strike.inForce()
                    .thenRun(attempt::beginChanges)
                    .thenCompose(begun -> attempt.awaitChanges())
                    .thenCompose(changed -> strike.lift())
                    .thenCompose(lifted -> attempt.readAfterReturn());
        }
    }

    /// One absence of a node, and the reads after it.
    private final class Attempt {
        private final Absence absence;
        private final NodeId laggard;
        private final CatchUpChanges changes;

        /// Whether the laggard is restarted between catching up and leading.
        private final boolean restarts;

        /// Completes with whether the other nodes served while the laggard was away.
        private CompletableFuture<Boolean> changed = completedFuture(false);

        private BooleanSupplier hasSeenSnapshot = () -> false;
        private boolean hadSnapshot;
        private boolean hasLed;

        Attempt(Absence absence, PreparedRounds rounds, ProbeRound round, boolean restarts) {
            this.absence = absence;
            this.laggard = absence.away().getFirst();
            this.restarts = restarts;
            this.changes =
                    new CatchUpChanges(
                            calls,
                            rounds,
                            round,
                            load,
                            isolations::computePatienceNanos,
                            computeFillDelayNanos());
        }

        void beginChanges() {
            if (isolations.needsEveryNode()) {
                return;
            }
            List<NodeId> others = new ArrayList<>(calls.nodes());
            others.removeAll(absence.away());
            changed =
                    changes.changeAt(others, () -> retries.sendDuringAbsence(others))
                            .thenCompose(isServed ->
                                    strikes.runCompactions(isServed ? others : List.of())
                                            .thenApply(done -> isServed));
        }

        CompletableFuture<Void> awaitChanges() {
            return changed.thenRun(
                    () -> hasSeenSnapshot = cluster.watchLogs(planner.compileTransferPattern()));
        }

        CompletableFuture<Void> readAfterReturn() {
            return changed.thenCompose(
                    isServed -> isServed ? trackCatchUp(catchUpAndRead()) : noteNoService());
        }

        /// Shows the catch-up in the progress line. A takeover waits for two writes, and the other steps together take no longer than one.
        private CompletableFuture<Void> trackCatchUp(CompletableFuture<Void> done) {
            long limitNanos = (2L * countTakeovers() + 2) * isolations.computePatienceNanos();
            return recovery.track(laggard + " to catch up and lead", limitNanos, done);
        }

        private CompletableFuture<Void> catchUpAndRead() {
            return restarts
                    ? restartAfterSnapshot(calls.polling.patience(SNAPSHOT_NANOS))
                    : load.waitFor(SETTLE_NANOS)
                            .thenCompose(returned -> changes.addEntry())
                            .thenCompose(added -> promoteAndRead());
        }

        /// Records that the probe is impossible, because the others did not serve without the laggard. A system that elects must serve
        /// then, so it gets no result, and its run tries again.
        private CompletableFuture<Void> noteNoService() {
            return planner.failover() == Failover.AUTOMATIC
                    ? completedFuture(null)
                    : recordResult(recorder.now(), newReads());
        }

        /// Waits for the snapshot, restarts the laggard, and lets it lead.
        /// Nothing is written before the restart, because each entry brings the node closer to a snapshot of its own.
        private CompletableFuture<Void> restartAfterSnapshot(LongPredicate isOver) {
            return load.waitFor(SETTLE_NANOS)
                    .thenCompose(later -> cluster.lookAtNodes())
                    .thenCompose(looked -> {
                        if (hasSeenSnapshot.getAsBoolean()) {
                            return load.waitFor(INSTALL_NANOS)
                                    .thenCompose(installed -> restartLaggard())
                                    .thenCompose(restarted -> promoteAndRead());
                        }
                        return load.isOver() || isOver.test(load.nanos())
                                ? completedFuture(null)
                                : restartAfterSnapshot(isOver);
                    });
        }

        private CompletableFuture<Void> restartLaggard() {
            Running strike = strikes.beginCrash(restart.orElseThrow(), List.of(laggard));
            return strike.inForce().thenCompose(struck -> strike.lift());
        }

        private CompletableFuture<Void> promoteAndRead() {
            Promotion promotion = newPromotion(changes::changeSpareKeyAt);
            Optional<NodeId> formerWriter =
                    calls.nodes().stream()
                            .filter(node -> !absence.away().contains(node))
                            .findFirst();
            return promotion
                    .runAsLeader(
                            laggard,
                            () -> readAsLeader(promotion).thenCompose(read -> repeatRequests()))
                    .thenCompose(hasRun ->
                            hasRun
                                    ? readPossiblyDeletedKeys(formerWriter.orElseThrow(), promotion)
                                    : readAsFollower().thenCompose(read -> repeatRequests()));
        }

        /// Lets another node lead, and asks it for the keys with a delete of unknown outcome. Such a delete explains why the laggard
        /// lacks a key, until the value comes back here.
        private CompletableFuture<Void> readPossiblyDeletedKeys(NodeId other, Promotion promotion) {
            List<String> keys = recorder.listPossiblyDeletedKeys();
            if (keys.isEmpty()) {
                return completedFuture(null);
            }
            return promotion
                    .runAsLeader(
                            other,
                            () -> newReads(keys).readUntilAnswered(other).thenAccept(read -> {}))
                    .thenAccept(hasRun -> {});
        }

        private CompletableFuture<Void> repeatRequests() {
            return retries.repeatAfterCatchUp(laggard, hasSeenSnapshot);
        }

        private KeyReads newReads() {
            return newReads(calls.listChangedKeys());
        }

        private KeyReads newReads(List<String> keys) {
            return new KeyReads(calls, load, keys, changes::planReads, spec.seed());
        }

        /// Reads all keys at the laggard while it leads.
        /// It records no result if the laggard does not answer, or loses its role meanwhile. The run then tries again.
        private CompletableFuture<Void> readAsLeader(Promotion promotion) {
            long fromNanos = recorder.now();
            KeyReads reads = newReads();
            return reads.readUntilAnswered(laggard)
                    .thenCompose(isAnswered -> {
                        if (!cluster.tellsLeaders()) {
                            return recordResult(fromNanos, reads);
                        }
                        return promotion
                                .isLeader(laggard)
                                .thenCompose(leads -> {
                                    hasLed = isAnswered && leads;
                                    return hasLed
                                            ? recordResult(fromNanos, reads)
                                            : completedFuture(null);
                                });
                    });
        }

        /// Reads all keys at a laggard that has not become the leader.
        /// A follower may answer from its own state, too. Nothing shows that it does, so these reads are no opportunity.
        private CompletableFuture<Void> readAsFollower() {
            KeyReads reads = newReads();
            return load.waitFor(2 * SETTLE_NANOS)
                    .thenCompose(rejoined -> reads.readOnce(laggard))
                    .thenCompose(isAnswered -> recordResult(recorder.now(), reads));
        }

        private CompletableFuture<Void> recordResult(long readsFromNanos, KeyReads reads) {
            CatchUpResult.Extent extent =
                    new CatchUpResult.Extent(
                            reads.selectedKeys,
                            reads.allKeys,
                            absence.way() != Absences.Way.CRASH,
                            restarts);
            return cluster.lookAtNodes()
                    .thenRun(() -> {
                        if (hasLed || !load.isOver()) {
                            hasResult = true;
                            hadSnapshot = hasSeenSnapshot.getAsBoolean();
                            recorder.annotate(now ->
                                    new CatchUpResult(
                                                    now,
                                                    laggard.name(),
                                                    readsFromNanos,
                                                    hasLed,
                                                    hadSnapshot,
                                                    extent)
                                            .toEvent());
                        }
                    });
        }
    }
}
