package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.checker.reach.RetryResult;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.workloads.plan.RetryPlanner;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.clients.RetryClient;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Sends [acknowledged requests][RetryRound] again: before the load, after a failover, after a crash of all nodes, and at a node that
/// has caught up. It also repeats [lost ones][LostRequests]. It goes along with the strikes that are held for other probes.
final class RetryProbe {
    /// How long it tries to reach a node that serves, when no failover is expected.
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    private final RetryPlanner planner;
    private final Cluster cluster;
    private final Recorder recorder;
    private final Clients clients;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final Set<Mistake> tested = EnumSet.noneOf(Mistake.class);

    /// The requests that a node has missed while it was away.
    private @Nullable RetryRound missed;

    /// Whether a strike has had the probe of lost requests. It is not tried again, because it replaces the leader.
    private boolean hasLostRequests;

    /// Completes when the copies that belong to the latest strike have been sent.
    private CompletableFuture<Void> idle = completedFuture(null);

    RetryProbe(
            RetryPlanner planner,
            Cluster cluster,
            Recorder recorder,
            Clients clients,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load) {
        this.planner = planner;
        this.cluster = cluster;
        this.recorder = recorder;
        this.clients = clients;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
    }

    /// Repeats the requests at the node that has acknowledged them and at the next one, so that one of the two is a follower.
    CompletableFuture<Void> runBeforeLoad() {
        if (!planner.hasProbe()) {
            return completedFuture(null);
        }
        return sendFurtherOverlaps()
                .thenCompose(done ->
                        sendRound(calls.nodes(), calls.limitAttempts(load), /* overlaps= */ true))
                .thenCompose(sent ->
                        sent.map(this::repeatAtTwoNodes).orElseGet(() -> completedFuture(null)));
    }

    /// Sends a round only for its overlapping copies, because those of one round may all arrive too late. It needs fresh keys.
    private CompletableFuture<?> sendFurtherOverlaps() {
        return calls.keys.hasFreshProbeKeys()
                ? sendRound(calls.nodes(), calls.limitAttempts(load), /* overlaps= */ true)
                : completedFuture(null);
    }

    private CompletableFuture<Void> repeatAtTwoNodes(RetryRound round) {
        return calls.tryNodes(calls.limitAttempts(load), round::repeatAt)
                .thenCompose(isServed -> {
                    recordIf(isServed, Mistake.REPEAT_APPLIED, round.size());
                    List<NodeId> nodes = calls.nodes();
                    return isServed && nodes.size() > 1
                            ? round.repeatAt(nodes.get(1)).thenAccept(forwards -> {})
                            : completedFuture(null);
                });
    }

    /// Completes with a round that one of these nodes has acknowledged; empty if none has in time.
    private CompletableFuture<Optional<RetryRound>> sendRound(
            List<NodeId> nodes, LongPredicate isOver, boolean overlaps) {
        CompletableFuture<Optional<RetryRound>> sent = new CompletableFuture<>();
        Function<NodeId, CompletableFuture<Boolean>> attempt =
                node -> {
                    RetryRound round = new RetryRound(calls, recorder, newPreparation());
                    return round.sendTo(node, overlaps)
                            .thenApply(isDone -> isDone && sent.complete(Optional.of(round)));
                };
        var _ = tryAmong(nodes, isOver, attempt).thenRun(() -> sent.complete(Optional.empty()));
        return sent;
    }

    private RetryPreparation newPreparation() {
        return new RetryPreparation(
                calls, node -> new RetryClient(clients, cluster, recorder, node), planner::repeats);
    }

    private CompletableFuture<Boolean> tryAmong(
            List<NodeId> nodes,
            LongPredicate isOver,
            Function<NodeId, CompletableFuture<Boolean>> attempt) {
        return calls.tryNodes(
                isOver,
                node -> nodes.contains(node) ? attempt.apply(node) : completedFuture(false));
    }

    private void recordIf(boolean isTested, Mistake mistake, int requests) {
        if (isTested && !clients.isClosed()) {
            tested.add(mistake);
            recorder.annotate(new RetryResult(mistake, requests)::toEvent);
        }
    }

    /// Whether strikes get a round. On the keys of the load, its requests would disturb the other probes.
    private boolean probesStrikes() {
        return tested.contains(Mistake.REPEAT_APPLIED) && calls.keys.hasFreshProbeKeys();
    }

    private boolean lacks(Mistake mistake) {
        return probesStrikes() && !tested.contains(mistake);
    }

    /// Completes when a held strike may begin. A change of this probe could flush one that its crash is meant to lose.
    CompletableFuture<Void> awaitIdle() {
        return recovery.delayStrikesUntil(idle, load);
    }

    /// Adds to the probe of a held strike that takes these nodes away. If the leader is unknown, any of them may be the leader.
    StrikeProbe addToAbsence(StrikeProbe probe, List<NodeId> away, Optional<NodeId> leader) {
        return lacks(Mistake.REPEAT_AFTER_FAILOVER) && leader.map(away::contains).orElse(true)
                ? new AtStrike(probe, Mistake.REPEAT_AFTER_FAILOVER, away)
                : probe;
    }

    /// Adds to the probe of a held strike that cuts the leader off from a majority.
    ///
    /// @param newPromotion takes the way to wait for a write
    StrikeProbe addToCutOfLeader(
            StrikeProbe probe,
            NodeId leader,
            Function<Function<List<NodeId>, CompletableFuture<Boolean>>, Promotion> newPromotion) {
        if (!planner.probesLostRequests() || !probesStrikes() || hasLostRequests) {
            return probe;
        }
        hasLostRequests = true;
        LostRequests requests = new LostRequests(calls, recorder, newPreparation(), leader);
        Promotion promotion =
                newPromotion.apply(
                        nodes -> tryAmong(nodes, newFailoverLimit(), requests::probeService));
        return new AtCutOfLeader(probe, leader, requests, promotion);
    }

    private LongPredicate newFailoverLimit() {
        return calls.polling.patience(Reach.FAILOVER_NANOS).or(now -> load.isOver());
    }

    /// Adds to the probe of a held crash of all nodes.
    StrikeProbe addToCrash(StrikeProbe probe) {
        return lacks(Mistake.REPEAT_AFTER_RESTART)
                ? new AtStrike(probe, Mistake.REPEAT_AFTER_RESTART, List.of())
                : probe;
    }

    /// Sends requests to these nodes while another one is away. Call it before they compact their logs.
    CompletableFuture<Void> sendDuringAbsence(List<NodeId> others) {
        return probesStrikes()
                ? sendRound(others, calls.limitAttempts(load), /* overlaps= */ false)
                        .thenAccept(sent -> missed = sent.orElse(null))
                : completedFuture(null);
    }

    /// Repeats those requests at the node that has caught up. They count if it leads, because it may forward them otherwise.
    CompletableFuture<Void> repeatAfterCatchUp(NodeId node, BooleanSupplier hadSnapshot) {
        RetryRound round = missed;
        if (round == null) {
            return completedFuture(null);
        }
        return tryAmong(List.of(node), calls.limitAttempts(load), round::repeatAt)
                .thenCompose(isServed ->
                        isServed ? calls.findLeader() : completedFuture(Optional.empty()))
                .thenAccept(leader -> {
                    boolean leads = leader.equals(Optional.of(node));
                    recordIf(leads, Mistake.REPEAT_AFTER_FAILOVER, round.size());
                    recordIf(
                            leads && hadSnapshot.getAsBoolean(),
                            Mistake.REPEAT_AFTER_SNAPSHOT,
                            round.size());
                });
    }

    /// Sends requests to a leader that is cut off. After the strike, it makes that node the leader again, and repeats them there.
    private final class AtCutOfLeader implements StrikeProbe {
        private final StrikeProbe other;
        private final NodeId leader;
        private final LostRequests requests;
        private final Promotion promotion;
        private boolean isPrepared;
        private boolean isSent;

        AtCutOfLeader(
                StrikeProbe other, NodeId leader, LostRequests requests, Promotion promotion) {
            this.other = other;
            this.leader = leader;
            this.requests = requests;
            this.promotion = promotion;
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            CompletableFuture<Void> prepared =
                    requests.prepare().thenAccept(isServed -> isPrepared = isServed);
            return recovery.delayStrikesUntil(prepared, load)
                    .thenCompose(done -> other.runBeforeStrike());
        }

        @Override
        public void beginDuringStrike() {
            other.beginDuringStrike();
            requests.send();
            isSent = true;
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            return other.runBeforeLift();
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            return other.runAfterLift()
                    .thenCompose(done -> isSent ? beginRepeating() : completedFuture(null));
        }

        /// The copies of acknowledged requests go first, because they need the new leader.
        private CompletableFuture<Void> beginRepeating() {
            idle =
                    idle.thenCompose(earlier -> promotion.runAsLeader(leader, this::repeatAsLeader))
                            .thenCompose(
                                    hasLed -> hasLed ? completedFuture(false) : requests.repeat())
                            .thenAccept(isRepeated -> {});
            return recovery.delayStrikesUntil(
                    recovery.track(leader + " to lead again", Reach.FAILOVER_NANOS, idle), load);
        }

        private CompletableFuture<Void> repeatAsLeader() {
            return tryAmong(
                            List.of(leader),
                            calls.polling.patience(PATIENCE_NANOS),
                            requests::probeService)
                    .thenCompose(serves -> requests.repeat())
                    .thenCompose(isRepeated ->
                            isRepeated ? promotion.isLeader(leader) : completedFuture(false))
                    .thenAccept(leads ->
                            recordIf(
                                    isPrepared && leads,
                                    Mistake.REPEAT_AFTER_LOSS,
                                    requests.size()));
        }
    }

    /// Sends a round before a strike, and repeats it as soon as the remaining nodes serve again.
    private final class AtStrike implements StrikeProbe {
        private final StrikeProbe other;
        private final Mistake mistake;

        /// The nodes that the strike takes away; empty if it crashes all.
        private final List<NodeId> away;

        private @Nullable RetryRound round;

        /// The node that led when the round was acknowledged.
        private Optional<NodeId> formerLeader = Optional.empty();

        /// When the probe gives up, which it does only after the strike.
        private LongPredicate isOver = now -> false;

        AtStrike(StrikeProbe other, Mistake mistake, List<NodeId> away) {
            this.other = other;
            this.mistake = mistake;
            this.away = away;
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            CompletableFuture<Void> sent =
                    sendRound(calls.nodes(), calls.limitAttempts(load), /* overlaps= */ false)
                            .thenAccept(acknowledged -> round = acknowledged.orElse(null))
                            .thenCompose(done -> calls.findLeader())
                            .thenAccept(leader -> formerLeader = leader);
            return recovery.delayStrikesUntil(sent, load)
                    .thenCompose(done -> other.runBeforeStrike());
        }

        @Override
        public void beginDuringStrike() {
            other.beginDuringStrike();
            if (!away.isEmpty()) {
                beginRepeating();
            }
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            return other.runBeforeLift();
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            isOver = calls.polling.patience(away.isEmpty() ? Reach.FAILOVER_NANOS : PATIENCE_NANOS);
            if (away.isEmpty()) {
                beginRepeating();
            }
            return other.runAfterLift();
        }

        private void beginRepeating() {
            RetryRound sent = round;
            round = null;
            if (sent == null) {
                return;
            }
            List<NodeId> nodes =
                    calls.nodes().stream().filter(node -> !away.contains(node)).toList();
            idle =
                    tryAmong(nodes, now -> load.isOver() || isOver.test(now), sent::repeatAt)
                            .thenCompose(
                                    isServed -> isServed ? isInSituation() : completedFuture(false))
                            .thenAccept(isTested -> recordIf(isTested, mistake, sent.size()));
        }

        /// Whether the copies came after the event that the mistake needs. A failover needs another leader than before.
        private CompletableFuture<Boolean> isInSituation() {
            return mistake == Mistake.REPEAT_AFTER_RESTART
                    ? completedFuture(true)
                    : calls.findLeader()
                            .thenApply(leader ->
                                    leader.isPresent()
                                            && formerLeader.isPresent()
                                            && !leader.equals(formerLeader));
        }
    }
}
