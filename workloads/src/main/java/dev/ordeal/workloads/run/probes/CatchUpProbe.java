package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.CatchUpResult;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Absences;
import dev.ordeal.workloads.plan.Absences.Absence;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Makes a node catch up, and then reads from it:
///
/// ```
///                   during the strike            after it
/// the other nodes   each kind of change, writes  a transfer of leadership, or a takeover
/// the laggard       away                         catches up, leads, answers reads of the changed keys
/// ```
///
/// Most systems answer reads at the leader, so the state of a follower shows only once it leads.
final class CatchUpProbe {
    /// The time in which each node applies the first values of the keys, which a wrong catch-up would then keep.
    private static final long SETTLE_NANOS = 500_000_000L;

    /// A node that has just become the leader may refuse reads for a moment.
    private static final long READ_NANOS = 5_000_000_000L;

    /// The other nodes are asked a little longer than they may be silent, so that the record shows a stall.
    private static final long MARGIN_NANOS = 1_000_000_000L;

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
    private boolean hasResult;

    CatchUpProbe(
            Scenario scenario,
            ProbePlanner planner,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            Isolations isolations) {
        this.spec = scenario.spec();
        this.planner = planner;
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.isolations = isolations;
        this.absences = new Absences(spec.services().nodes(), spec.faults());
        this.strikes = new ProbeStrikes(scenario, cluster, recorder, load);
    }

    /// Aims a strike at a follower if its fault can hit one. Consecutive seeds choose different followers.
    Course aim(Strike strike, Course drawn, Optional<NodeId> named) {
        NodeId leader = isolations.choice.guessLeaders(named).getFirst();
        List<NodeId> candidates = new ArrayList<>(cluster.clientNodes());
        Collections.rotate(candidates, -Math.floorMod(spec.seed(), candidates.size()));
        candidates.remove(leader);
        candidates.add(leader);
        return candidates.stream()
                .flatMap(node ->
                        absences
                                .aim(
                                        strike.fault(),
                                        leader,
                                        away ->
                                                away.contains(node)
                                                        && (node.equals(leader)
                                                                || !away.contains(leader)))
                                .stream())
                .findFirst()
                .map(Absence::course)
                .orElse(drawn);
    }

    /// Returns what a strike takes away; empty if that is no minority with clients, or an earlier strike has done the probe.
    Optional<Absence> findAbsence(Strike strike, Course course, Optional<NodeId> leader) {
        return absences.classify(strike.fault(), course, leader)
                .filter(absence -> !hasResult && cluster.clientNodes().containsAll(absence.away()));
    }

    StrikeProbe newProbe(ProbeTurns.Turn turn, Absence absence) {
        return new Attempt(turn, absence.away());
    }

    private long computePatienceNanos() {
        if (recorder.isServicePromised()) {
            return spec.cluster().computeStallNanos() + MARGIN_NANOS;
        }
        return planner.failover() == Failover.AUTOMATIC
                ? Reach.FAILOVER_NANOS
                : Reach.UNDECLARED_FAILOVER_NANOS;
    }

    private int countTakeovers() {
        if (isolations.choice.hasFixedLeader() || !cluster.lost().isEmpty()) {
            return 0;
        }
        return spec.cluster().isRealTime() ? TAKEOVERS_IN_REAL_TIME : TAKEOVERS_IN_SIMULATION;
    }

    /// Runs the requested chores that may compact a log, at one node after the other.
    private CompletableFuture<Void> runChores(List<NodeId> nodes) {
        CompletableFuture<Void> done = completedFuture(null);
        for (var fault : spec.faults()) {
            if (fault instanceof Chore(String name) && Compaction.NAMES.matcher(name).find()) {
                for (NodeId node : nodes) {
                    Course course = Course.of(new Injection.Maintained(name, node));
                    done = done.thenCompose(earlier -> strikes.begin(fault, course).lift());
                }
            }
        }
        return done;
    }

    /// The probe at one strike.
    private final class Attempt implements StrikeProbe {
        private final ProbeTurns.Turn turn;
        private final NodeId laggard;
        private final List<NodeId> others;

        /// Null if the cluster did not answer before the strike.
        private @Nullable CatchUpChanges changes;

        /// Completes with whether the other nodes served while the laggard was away.
        private CompletableFuture<Boolean> changed = completedFuture(false);

        private BooleanSupplier hasSeenSnapshot = () -> false;

        Attempt(ProbeTurns.Turn turn, List<NodeId> away) {
            this.turn = turn;
            this.laggard = away.getFirst();
            this.others = calls.nodes().stream().filter(node -> !away.contains(node)).toList();
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return turn.takeRounds()
                    .thenCompose(
                            taken -> recovery.delayStrikesUntil(load.waitFor(SETTLE_NANOS), load));
        }

        @Override
        public void beginDuringStrike() {
            PreparedRounds rounds = turn.rounds().orElse(null);
            if (rounds == null) {
                return;
            }
            CatchUpChanges begun =
                    new CatchUpChanges(
                            calls, rounds, load, CatchUpProbe.this::computePatienceNanos);
            changes = begun;
            if (!isolations.needsEveryNode()) {
                changed =
                        begun.changeAt(others)
                                .thenCompose(isServed ->
                                        runChores(isServed ? others : List.of())
                                                .thenApply(done -> isServed));
            }
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            return recovery.delayStrikesUntil(changed.thenAccept(isServed -> {}), load)
                    .thenRun(() ->
                            hasSeenSnapshot = cluster.watchLogs(planner.compileTransferPattern()));
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            CatchUpChanges made = changes;
            if (made == null) {
                return turn.finish(List.of());
            }
            CompletableFuture<Void> probed =
                    changed.thenCompose(
                            isServed -> isServed ? promoteAndRead(made) : noteNoService());
            return recovery.delayStrikesUntil(probed, load)
                    .thenCompose(done -> turn.finish(made.listAnswered()));
        }

        /// A system that elects must serve without the laggard, so there the mistake goes on lacking its opportunity.
        private CompletableFuture<Void> noteNoService() {
            return planner.failover() == Failover.AUTOMATIC
                    ? completedFuture(null)
                    : recordResult(recorder.now(), false);
        }

        private CompletableFuture<Void> promoteAndRead(CatchUpChanges made) {
            Promotion.Means means =
                    new Promotion.Means(
                            planner.allowsTransfer(),
                            absences,
                            countTakeovers(),
                            planner.killsAllNodes());
            Promotion promotion =
                    new Promotion(cluster, calls, strikes, load, means, made::changeSpareKeyAt);
            return promotion
                    .runAsLeader(laggard, () -> readAsLeader(made, promotion))
                    .thenCompose(hasRun -> hasRun ? completedFuture(null) : readAsFollower(made));
        }

        /// Records no result if the laggard does not answer, or loses its role meanwhile. The run then tries again.
        private CompletableFuture<Void> readAsLeader(CatchUpChanges made, Promotion promotion) {
            calls.keys.borrowed.pauseLoad(true);
            long fromNanos = recorder.now();
            return readUntilAnswered(made, calls.polling.patience(READ_NANOS))
                    .thenCompose(isAnswered -> {
                        if (!cluster.tellsLeaders()) {
                            return recordResult(fromNanos, false);
                        }
                        return promotion
                                .isLeader(laggard)
                                .thenCompose(leads ->
                                        isAnswered && leads
                                                ? recordResult(fromNanos, true)
                                                : completedFuture(null));
                    })
                    .thenRun(() -> calls.keys.borrowed.pauseLoad(false));
        }

        private CompletableFuture<Boolean> readUntilAnswered(
                CatchUpChanges made, LongPredicate isOver) {
            return made.readAt(laggard)
                    .thenCompose(isAnswered ->
                            isAnswered || load.isOver() || isOver.test(load.nanos())
                                    ? completedFuture(isAnswered)
                                    : load.waitFor(SETTLE_NANOS)
                                            .thenCompose(later -> readUntilAnswered(made, isOver)));
        }

        /// A follower may answer from its own state, too. Nothing shows that it does, so these reads are no opportunity.
        private CompletableFuture<Void> readAsFollower(CatchUpChanges made) {
            return load.waitFor(2 * SETTLE_NANOS)
                    .thenCompose(rejoined -> made.readAt(laggard))
                    .thenCompose(isAnswered -> recordResult(recorder.now(), false));
        }

        private CompletableFuture<Void> recordResult(long readsFromNanos, boolean hasLed) {
            return cluster.lookAtNodes()
                    .thenRun(() -> {
                        if (hasLed || !load.isOver()) {
                            hasResult = true;
                            boolean hadSnapshot = hasSeenSnapshot.getAsBoolean();
                            recorder.annotate(now ->
                                    new CatchUpResult(
                                                    now,
                                                    laggard.name(),
                                                    readsFromNanos,
                                                    hasLed,
                                                    hadSnapshot)
                                            .toEvent());
                        }
                    });
        }
    }
}
