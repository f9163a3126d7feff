package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Holds the strikes that isolate a node until their probes are done, and learns from each how long a failover takes.
final class Isolations {
    /// A strike is held a little longer than the bound, so that the record shows that it has outlasted it.
    private static final long MARGIN_NANOS = 100_000_000L;

    /// A failover is slow from this length on. The following strikes then wait until the cluster answers, as they do in real time.
    private static final long SLOW_NANOS = 4_000_000_000L;

    /// A follower stays isolated at most this much longer than a failover has taken.
    private static final long MAX_EXTRA_NANOS = 10_000_000_000L;

    /// How long a deposed leader may need to hear from the others after healing.
    private static final long STEP_DOWN_NANOS = 5_000_000_000L;

    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final Disruptions disruptions;
    private final Failover failover;
    private final boolean knowsLeader;
    final VictimChoice choice;

    /// How long the other nodes must stay without service for a violation of `progress`.
    private final long stallNanos;

    /// The longest time for which the other nodes have left a change unacknowledged during a held strike.
    private long failoverNanos;

    /// False once a former leader has kept that role for too long, as it does if only its log tells who leads.
    private boolean seesLeadersStepDown = true;

    /// Whether the cluster has stopped serving when just one follower was isolated.
    private boolean needsEveryNode;

    Isolations(
            RunSpec spec,
            ProbePlanner planner,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.disruptions = new Disruptions(spec.services().nodes());
        this.failover = planner.failover();
        this.knowsLeader = planner.knowsLeader();
        this.stallNanos = spec.cluster().computeStallNanos();
        this.choice =
                new VictimChoice(spec, disruptions, calls, knowsLeader, failover == Failover.NONE);
    }

    /// Waits until a deposed leader has stepped down, so that it is not isolated as a follower while it still takes itself for the leader.
    CompletableFuture<Void> awaitSingleLeader() {
        return knowsLeader && seesLeadersStepDown
                ? recovery.delayStrikesUntil(
                        awaitSingleLeader(calls.polling.patience(STEP_DOWN_NANOS)), load)
                : completedFuture(null);
    }

    private CompletableFuture<Void> awaitSingleLeader(LongPredicate isOver) {
        return cluster.leaders()
                .thenCompose(leaders -> {
                    if (leaders.size() <= 1 || load.isOver()) {
                        return completedFuture(null);
                    }
                    seesLeadersStepDown = !isOver.test(load.nanos());
                    return seesLeadersStepDown
                            ? calls.polling.pause().thenCompose(later -> awaitSingleLeader(isOver))
                            : completedFuture(null);
                });
    }

    boolean needsEveryNode() {
        return needsEveryNode;
    }

    StrikeProbe newProbe(ProbeTurns.Turn turn, Disruption disruption) {
        return new Isolation(turn, disruption);
    }

    /// Runs an [IsolationProbe], and keeps a held strike in force until that is done.
    private final class Isolation implements StrikeProbe {
        private final ProbeTurns.Turn turn;
        private final Disruption disruption;
        private final List<NodeId> victims;
        private final boolean isPause;
        private final CompletableFuture<Void> lifted = new CompletableFuture<>();

        /// Ends when the fault is about to be lifted.
        private final LoadTime time = new LoadTime(load.scheduler(), lifted);

        /// Completes when the probe has waited for the other nodes, and they have served.
        private final CompletableFuture<Void> othersServed = new CompletableFuture<>();

        /// Completes when a node that is cut off has answered both rounds, or its clients have given up.
        private CompletableFuture<Void> answered = completedFuture(null);

        private @Nullable IsolationProbe probe;
        private boolean hitsLeader;
        private long inForceNanos;

        Isolation(ProbeTurns.Turn turn, Disruption disruption) {
            this.turn = turn;
            this.disruption = disruption;
            isPause = disruption.kind() == Disruption.Kind.PAUSE;
            victims =
                    calls.nodes().stream()
                            .filter(node -> disruption.victims().contains(node.name()))
                            .toList();
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return turn.takeRounds().thenCompose(taken -> warmUp());
        }

        private CompletableFuture<Void> warmUp() {
            PreparedRounds rounds = turn.rounds().orElse(null);
            if (rounds == null || victims.isEmpty() || !turn.isHeld) {
                return completedFuture(null);
            }
            // Without clients of its own, the probe would wait behind the load.
            calls.keys.borrowed.pauseLoad(calls.clientsPerNode() == 0);
            CompletableFuture<?>[] reads =
                    victims.stream()
                            .map(node -> rounds.warmUp(node, calls))
                            .toArray(CompletableFuture[]::new);
            return recovery.delayStrikesUntil(CompletableFuture.allOf(reads), load);
        }

        private Optional<NodeId> findIsolatedLeader() {
            return choice.guessLeaders(recorder.lastStruckLeader()).stream()
                    .filter(victims::contains)
                    .findFirst();
        }

        @Override
        public void beginDuringStrike() {
            inForceNanos = load.nanos();
            PreparedRounds rounds = turn.rounds().orElse(null);
            if (rounds == null || victims.isEmpty()) {
                return;
            }
            Optional<NodeId> isolatedLeader = findIsolatedLeader();
            hitsLeader = isolatedLeader.isPresent();
            calls.keys.borrowed.useUnchanged();
            var unused = load.over().runAfterEither(lifted, () -> lifted.complete(null));
            IsolationProbe running =
                    new IsolationProbe(
                            calls,
                            rounds,
                            isolatedLeader.orElse(victims.getFirst()),
                            calls.nodes().stream().filter(node -> !victims.contains(node)).toList(),
                            isPause,
                            time);
            probe = running;
            unused =
                    running.othersWrote
                            .thenRun(this::noteFailover)
                            .thenAccept(othersServed::complete);
            answered =
                    isPause
                            ? othersServed
                            : othersServed
                                    .thenCompose(served ->
                                            time.waitUntil(inForceNanos + computeLateNanos()))
                                    .thenCompose(due -> running.runLateRound())
                                    .thenAccept(isSent ->
                                            turn.recordIfFinished(isSent && !time.isOver()));
        }

        /// Returns how long after the beginning of the isolation the late round is sent: so late that its clients give up just before
        /// the planned end, but not before the node can have missed its leader. A held strike also outlasts a follower that needs twice
        /// as long as the quickest one, and a node that waits as long as a client does.
        private long computeLateNanos() {
            long plannedNanos = turn.strike.durationNanos() - calls.timeoutNanos - MARGIN_NANOS;
            long neededNanos =
                    turn.awaitsFailover
                            ? Math.max(
                                    failoverNanos + Math.min(failoverNanos, MAX_EXTRA_NANOS),
                                    Math.min(calls.timeoutNanos, MAX_EXTRA_NANOS))
                            : failoverNanos;
            return Math.max(
                    plannedNanos, Math.max(neededNanos, Reach.MIN_ISOLATION_NANOS) + MARGIN_NANOS);
        }

        private void noteFailover() {
            long tookNanos = load.nanos() - inForceNanos;
            if (turn.counts) {
                failoverNanos = Math.max(failoverNanos, tookNanos);
            }
            if (turn.awaitsFailover && tookNanos > SLOW_NANOS) {
                recovery.awaitAnswersBetweenStrikes();
            }
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            IsolationProbe running = probe;
            if (running == null) {
                return completedFuture(null);
            }
            CompletableFuture<Void> done =
                    turn.awaitsFailover && mayOthersServe()
                            ? awaitAnswers(running)
                            : completedFuture(null);
            if (isPause) {
                done =
                        done.thenCompose(over -> running.queueRequests())
                                .thenAccept(isSent ->
                                        turn.recordIfFinished(isSent && othersServed.isDone()));
            }
            return recovery.delayStrikesUntil(done, load).thenRun(() -> lifted.complete(null));
        }

        private boolean mayOthersServe() {
            long remainingNodes =
                    disruptions.nodes().stream()
                            .filter(node ->
                                    !cluster.lost().contains(node)
                                            && !disruption.victims().contains(node.name()))
                            .count();
            return 2 * remainingNodes > disruptions.nodes().size()
                    && !needsEveryNode
                    && !(hitsLeader && choice.hasFixedLeader());
        }

        /// Waits for the other nodes, up to a bound, and then for the isolated one.
        private CompletableFuture<Void> awaitAnswers(IsolationProbe running) {
            boolean elects = failover == Failover.AUTOMATIC;
            long boundNanos = elects ? Reach.FAILOVER_NANOS : Reach.UNDECLARED_FAILOVER_NANOS;
            // No further strike begins from now on, so `progress` gets a stretch without other
            // faults.
            long stalledNanos = load.nanos() + stallNanos;
            CompletableFuture<Void> givenUp =
                    time.waitUntil(inForceNanos + boundNanos + MARGIN_NANOS)
                            .thenCompose(late ->
                                    recorder.isServicePromised()
                                                    && !running.mayStopWaitingForMajority()
                                            ? time.waitUntil(stalledNanos)
                                            : completedFuture(null));
            return CompletableFuture.anyOf(othersServed, givenUp)
                    .thenCompose(either -> {
                        if (running.mayStopWaitingForMajority()) {
                            othersServed.complete(null);
                        }
                        if (othersServed.isDone()) {
                            return answered.runAfterEither(load.over(), () -> {});
                        }
                        if (!elects) {
                            needsEveryNode = knowsLeader ? !hitsLeader : choice.hasSeenNoFailover();
                            choice.noteNoFailover(victims);
                        }
                        return completedFuture(null);
                    });
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            lifted.complete(null);
            return turn.finish(probe == null ? List.of() : probe.changesToReadBack());
        }
    }
}
