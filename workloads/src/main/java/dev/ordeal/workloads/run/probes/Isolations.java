package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Absences;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.HardestCasePlan;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.ArrayList;
import java.util.Collections;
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

    /// The other nodes are asked a little longer than they may be silent, so that the record shows a stall.
    private static final long STALL_MARGIN_NANOS = 1_000_000_000L;

    /// The time in which each node applies the preparation of further rounds.
    private static final long SETTLE_NANOS = 500_000_000L;

    /// The shortest wait for nodes that are no quorum, and so should not serve.
    private static final long MIN_STANDOFF_NANOS = 2_000_000_000L;

    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final Disruptions disruptions;
    private final Failover failover;
    private final boolean knowsLeader;
    private final HardestCasePlan plan;
    private final Absences absences;
    private final ProbeStrikes strikes;
    private final LongIsolations longIsolations;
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
            Scenario scenario,
            ProbePlanner planner,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            ProbeStrikes strikes) {
        RunSpec spec = scenario.spec();
        this.strikes = strikes;
        this.plan = planner.planHardestCases();
        this.absences = new Absences(spec.services().nodes(), spec.faults());
        // The keys of a store that needs --fixed-keys may expire if they are left alone.
        boolean hasFixedKeys =
                calls.knowsOperations() && !scenario.rules().probes().probesFreshKeys();
        this.longIsolations =
                new LongIsolations(
                        cluster,
                        recovery,
                        !spec.cluster().isRealTime() && !hasFixedKeys,
                        spec.time());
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
                new VictimChoice(
                        spec,
                        disruptions,
                        calls,
                        knowsLeader,
                        failover == Failover.NONE,
                        plan.listLeaderSides());
    }

    /// Waits until exactly one node leads. A deposed leader must step down, or it would be isolated as a follower. And a node that
    /// returns with a high term may have caused an election, during which no strike can be aimed at the leader.
    CompletableFuture<Void> awaitSingleLeader() {
        return knowsLeader && seesLeadersStepDown
                ? recovery.delayStrikesUntil(
                        awaitSingleLeader(calls.polling.patience(STEP_DOWN_NANOS + failoverNanos)),
                        load)
                : completedFuture(null);
    }

    private CompletableFuture<Void> awaitSingleLeader(LongPredicate isOver) {
        return cluster.leaders()
                .thenCompose(leaders -> {
                    if (leaders.size() == 1 || load.isOver()) {
                        return completedFuture(null);
                    }
                    if (isOver.test(load.nanos())) {
                        seesLeadersStepDown = leaders.isEmpty();
                        return completedFuture(null);
                    }
                    return calls.polling.pause().thenCompose(later -> awaitSingleLeader(isOver));
                });
    }

    long failoverNanos() {
        return failoverNanos;
    }

    boolean needsEveryNode() {
        return needsEveryNode;
    }

    /// Returns how long a probe waits for the other nodes to serve while one is away.
    long computePatienceNanos() {
        if (recorder.isServicePromised()) {
            return stallNanos + STALL_MARGIN_NANOS;
        }
        return failover == Failover.AUTOMATIC
                ? Reach.FAILOVER_NANOS
                : Reach.UNDECLARED_FAILOVER_NANOS;
    }

    /// @param leader the node that the system has just named as its leader
    StrikeProbe newProbe(ProbeTurns.Turn turn, Disruption disruption, Optional<NodeId> leader) {
        return new Isolation(turn, disruption, leader);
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

        /// The leader before the strike has waited for its probe.
        private final NodeId presumedLeader;

        /// Whether the other nodes are no quorum, so that a correct system does not serve there.
        private final boolean isStandoff;

        private final List<PreparedRounds> prepared = new ArrayList<>();

        /// Keeps a paused node from hearing of a new leader before it has answered; null if no requested fault can do that.
        private @Nullable Running cutOfPause;

        private final CompletableFuture<Void> resumed = new CompletableFuture<>();

        private @Nullable IsolationProbe probe;
        private boolean hitsLeader;

        /// False if the system tells its leader, but named none at this strike. The verdict then takes no victim for the leader.
        private boolean countsForLeader;

        private long inForceNanos;

        Isolation(ProbeTurns.Turn turn, Disruption disruption, Optional<NodeId> leader) {
            this.presumedLeader = choice.guessLeaders(leader).getFirst();
            int size = disruption.victims().size();
            this.isStandoff =
                    size > 1 && !plan.findQuorum(cluster.lost().size()).remainsWithout(size);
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
            prepared.add(rounds);
            // Without clients of its own, the probe would wait behind the load.
            calls.keys.borrowed.pauseLoad(calls.clientsPerNode() == 0);
            CompletableFuture<Void> ready =
                    prepareFurtherRounds()
                            .thenCompose(done -> readAtVictims())
                            .thenRun(this::beginCutOfPause)
                            .thenCompose(begun ->
                                    cutOfPause == null
                                            ? completedFuture(null)
                                            : cutOfPause.inForce());
            return recovery.delayStrikesUntil(ready, load);
        }

        private boolean isLong(boolean isLeaderHit) {
            return turn.awaitsFailover
                    && !isPause
                    && !isStandoff
                    && longIsolations.isDue(describeRole(isLeaderHit));
        }

        private String describeRole(boolean isLeaderHit) {
            if (!knowsLeader) {
                return victims.toString();
            }
            return isLeaderHit ? "leader in a group of " + victims.size() : "follower";
        }

        /// Without fresh keys, a long isolation repeats its late round instead.
        private CompletableFuture<Void> prepareFurtherRounds() {
            if (!isLong(victims.contains(presumedLeader)) || !calls.keys.hasFreshProbeKeys()) {
                return completedFuture(null);
            }
            LongPredicate isOver = calls.polling.patience(Reach.FAILOVER_NANOS);
            return PreparedRounds.prepare(calls, isOver.or(now -> load.isOver()))
                    .thenAccept(further -> further.ifPresent(prepared::add))
                    .thenCompose(added -> load.waitFor(SETTLE_NANOS));
        }

        private CompletableFuture<Void> readAtVictims() {
            CompletableFuture<Void> read = completedFuture(null);
            for (PreparedRounds rounds : prepared) {
                read =
                        read.thenCompose(earlier ->
                                CompletableFuture.allOf(
                                        victims.stream()
                                                .map(node -> rounds.warmUp(node, calls))
                                                .toArray(CompletableFuture[]::new)));
            }
            return read;
        }

        /// The cut comes before the pause, because a paused node still receives messages in its sockets. Its check needs a running node,
        /// and would give a leader the time to step down, so that comes after the pause.
        private void beginCutOfPause() {
            if (isPause && turn.awaitsFailover && victims.size() == 1) {
                cutOfPause =
                        absences.aimAtOnly(victims.getFirst(), presumedLeader)
                                .filter(absence -> absence.way() == Absences.Way.CUT)
                                .map(cut -> strikes.begin(cut.fault(), cut.course(), resumed))
                                .orElse(null);
            }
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
            countsForLeader =
                    hitsLeader && (!knowsLeader || recorder.lastStruckLeader().isPresent());
            calls.keys.borrowed.useUnchanged();
            var unused = load.over().runAfterEither(lifted, () -> lifted.complete(null));
            List<NodeId> side = new ArrayList<>(victims);
            isolatedLeader.ifPresent(leader -> Collections.rotate(side, -side.indexOf(leader)));
            IsolationProbe running =
                    new IsolationProbe(
                            calls,
                            prepared.isEmpty() ? List.of(rounds) : prepared,
                            side,
                            isPause,
                            time,
                            turn::recordRound);
            probe = running;
            unused =
                    running.othersWrote
                            .thenRun(this::noteFailover)
                            .thenAccept(othersServed::complete);
            if (isStandoff) {
                unused = time.waitFor(computeStandoffNanos()).thenAccept(othersServed::complete);
            }
            answered =
                    isPause ? othersServed : othersServed.thenCompose(served -> runRounds(running));
        }

        /// Sends the late round to a node that is cut off, and the further ones if this isolation is a long one.
        private CompletableFuture<Void> runRounds(IsolationProbe running) {
            return time.waitUntil(inForceNanos + computeLateNanos())
                    .thenCompose(due -> running.runNextRound())
                    .thenCompose(isSent ->
                            isSent && !time.isOver() && isLong(hitsLeader)
                                    ? longIsolations.run(
                                            describeRole(hitsLeader), running, inForceNanos, time)
                                    : completedFuture(isSent))
                    .thenAccept(isSent -> {
                        boolean isFinished =
                                isSent && !time.isOver() && (hitsLeader || !isStandoff);
                        turn.recordIfFinished(isFinished);
                        if (isFinished && countsForLeader && turn.counts) {
                            choice.noteLeaderProbed(victims.size());
                        }
                    });
        }

        /// Returns how long the probe waits for nodes that are no quorum: long enough for several elections among them.
        private long computeStandoffNanos() {
            return Math.max(
                    MIN_STANDOFF_NANOS,
                    failoverNanos + Math.min(3 * failoverNanos, MAX_EXTRA_NANOS));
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
            CompletableFuture<Void> done = completedFuture(null);
            if (turn.awaitsFailover && isStandoff) {
                done = awaitIsolatedNode();
            } else if (turn.awaitsFailover && mayOthersServe()) {
                done = awaitAnswers(running);
            }
            if (isPause) {
                cluster.serveClientsFirstOnResume(turn.isHeld);
                done = done.thenCompose(over -> running.queueRequests());
            }
            return recovery.delayStrikesUntil(done, load).thenRun(() -> lifted.complete(null));
        }

        /// Waits until the isolated node has answered the late round, or its clients have given up.
        private CompletableFuture<Void> awaitIsolatedNode() {
            long untilNanos =
                    Math.max(load.nanos(), inForceNanos + computeLateNanos())
                            + 2 * calls.timeoutNanos;
            return recovery.track(
                    "the isolated node to answer",
                    untilNanos - load.nanos(),
                    answered.runAfterEither(load.over(), () -> {}));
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
            long untilNanos =
                    Math.max(
                            inForceNanos + boundNanos,
                            recorder.isServicePromised() ? stalledNanos : 0);
            return recovery.track(
                            hitsLeader ? "a failover" : "the other nodes to serve",
                            untilNanos - load.nanos(),
                            CompletableFuture.anyOf(othersServed, givenUp))
                    .thenCompose(either -> {
                        if (running.mayStopWaitingForMajority()) {
                            othersServed.complete(null);
                        }
                        if (othersServed.isDone()) {
                            return awaitIsolatedNode();
                        }
                        // A system may need more than a majority, and still have a failover.
                        if (!elects && !(hitsLeader && choice.hasProbedLeaderAlone())) {
                            needsEveryNode = knowsLeader ? !hitsLeader : choice.hasSeenNoFailover();
                            choice.noteNoFailover(victims);
                        }
                        return completedFuture(null);
                    });
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            lifted.complete(null);
            if (isPause) {
                cluster.serveClientsFirstOnResume(false);
                resumed.complete(null);
            }
            List<Operation> changes = probe == null ? List.of() : probe.changesToReadBack();
            return liftCutOfPause().thenCompose(healed -> turn.finish(changes));
        }

        /// Lifts the cut when the node that has resumed has answered its requests, or their clients have given up.
        private CompletableFuture<Void> liftCutOfPause() {
            Running cut = cutOfPause;
            if (cut == null) {
                return completedFuture(null);
            }
            CompletableFuture<?> ended =
                    probe == null ? completedFuture(null) : probe.awaitRequests();
            return recovery.delayStrikesUntil(
                    ended.runAfterEither(load.over(), () -> {}).thenCompose(over -> cut.lift()),
                    load);
        }
    }
}
