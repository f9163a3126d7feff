package dev.ordeal.workloads.run;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// Gives a probe to each strike that isolates a node or crashes all of them, one probe at a time. Most probes take what time their
/// strike leaves them. A [held strike][ProbePlan#heldStrikes] waits for its probe instead, and the following strikes wait for it.
final class StrikeProbes implements StrikeProber {
    /// A strike is held a little longer than the bound, so that the record shows that it has outlasted it.
    private static final long MARGIN_NANOS = 100_000_000L;

    /// A failover is slow from this length on. The following strikes then wait until the cluster answers, as they do in real time.
    private static final long SLOW_NANOS = 4_000_000_000L;

    /// A follower stays isolated at most this much longer than a failover has taken.
    private static final long MAX_EXTRA_NANOS = 10_000_000_000L;

    private final RunSpec spec;
    private final Cluster cluster;
    private final Recorder recorder;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final Disruptions disruptions;
    private final Failover failover;
    private final boolean hasReplicas;
    private final boolean knowsLeader;
    private final Map<NodeId, Integer> heldIsolations = new HashMap<>();
    private ProbePlan plan;

    /// The kinds of fault whose last held strike went to the leader.
    private final Set<String> kindsAtLeader = new HashSet<>();

    /// The ids of the held strikes that are in the plan and not over.
    private final Set<Integer> pending = new HashSet<>();

    /// The longest time for which the other nodes have left a change unacknowledged during a held strike.
    private long failoverNanos;

    /// The keys for the next probe. They are prepared when the previous probe has ended.
    private CompletableFuture<Optional<ProbeKeys>> nextKeys = completedFuture(Optional.empty());

    /// Completes when the current probe has ended, with its reads after healing.
    private CompletableFuture<Void> current = completedFuture(null);

    /// Whether nobody takes over from the leader, so that only followers are worth isolating for long.
    private boolean hasFixedLeader;

    /// The nodes during whose isolation nobody took over. If the system does not tell its leader, one of them is the fixed leader.
    private List<NodeId> possibleLeaders = List.of();

    /// Whether the cluster has stopped serving when just one follower was isolated.
    private boolean needsEveryNode;

    StrikeProbes(
            Scenario scenario,
            ProbePlanner planner,
            Cluster cluster,
            Recorder recorder,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load) {
        this.spec = scenario.spec();
        this.plan = scenario.rules().probes();
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.disruptions = new Disruptions(spec.services().nodes());
        this.failover = planner.failover();
        this.hasReplicas = planner.hasReplicas();
        this.knowsLeader = planner.knowsLeader();
        scenario.strikes().stream()
                .filter(this::isHeld)
                .forEach(strike -> pending.add(strike.id()));
        this.hasFixedLeader = failover == Failover.NONE;
    }

    /// Prepares the keys of the first probe. Call it before the load.
    CompletableFuture<Void> prepare() {
        prepareKeys(calls.polling.patience(spec.cluster().healing().toNanos()));
        return nextKeys.thenAccept(keys -> {});
    }

    private void prepareKeys(LongPredicate isOver) {
        nextKeys = ProbeKeys.prepare(calls, isOver.or(now -> load.isOver()));
    }

    @Override
    public void hold(List<Strike> strikes) {
        plan = plan.holding(strikes);
    }

    @Override
    public boolean awaitsHeldStrikes() {
        return !pending.isEmpty();
    }

    @Override
    public void noteOver(Strike strike) {
        // The load goes on for a moment, so that each node can answer again.
        var unused =
                load.waitFor(pending.contains(strike.id()) ? Strikes.REST_NANOS : 0)
                        .thenRun(() -> pending.remove(strike.id()));
    }

    private boolean isHeld(Strike strike) {
        return plan.heldStrikes().contains(strike.id());
    }

    @Override
    public CompletableFuture<Void> awaitTurn(Strike strike) {
        return isHeld(strike)
                ? recovery.delayStrikesUntil(awaitKeys(current).thenAccept(keys -> {}), load)
                : completedFuture(null);
    }

    /// Completes with the keys that are prepared when this probe has ended.
    private CompletableFuture<Optional<ProbeKeys>> awaitKeys(CompletableFuture<Void> probe) {
        return probe.isDone()
                ? nextKeys
                : probe.runAfterEither(load.waitFor(Reach.FAILOVER_NANOS), () -> {})
                        .thenCompose(free -> nextKeys);
    }

    /// Aims the held strikes of a kind at the leader and at a follower in turn. If the leader is unknown, all nodes take turns,
    /// beginning with the one that has last acknowledged a change.
    @Override
    public Course aim(Strike strike, Course drawn, Optional<NodeId> leader) {
        if (!isHeld(strike) || !hasReplicas) {
            return drawn;
        }
        String kind = strike.fault().kind();
        NodeId likelyLeader = guessLeaders(leader).getFirst();
        boolean canHitLeader =
                disruptions.aimAt(likelyLeader, strike.fault(), leader, 0).isPresent();
        boolean hitsLeader =
                strike.fault().aimsAtTheLeader()
                        || (!hasFixedLeader && canHitLeader && !kindsAtLeader.contains(kind));
        if (hitsLeader) {
            kindsAtLeader.add(kind);
        } else {
            kindsAtLeader.remove(kind);
        }
        boolean hasRoles = knowsLeader || hasFixedLeader;
        List<NodeId> leaders = guessLeaders(leader);
        NodeId victim =
                calls.nodes().stream()
                        .filter(node -> !hasRoles || leaders.contains(node) == hitsLeader)
                        .min(Comparator.comparing(node -> heldIsolations.getOrDefault(node, 0)))
                        .orElse(likelyLeader);
        heldIsolations.merge(victim, 1, Integer::sum);
        return disruptions.aimAt(victim, strike.fault(), leader, strike.choice()).orElse(drawn);
    }

    /// Returns the leader that the system names, else the nodes that nobody has replaced, else the one that has last acknowledged a
    /// change. The last guess is the weakest, because followers may forward changes.
    private List<NodeId> guessLeaders(Optional<NodeId> named) {
        if (knowsLeader && named.isPresent()) {
            return List.of(named.get());
        }
        return possibleLeaders.isEmpty() ? List.of(calls.nodes().getFirst()) : possibleLeaders;
    }

    @Override
    public StrikeProbe attachTo(Strike strike, Course course) {
        Disruption disruption = disruptions.classify(strike.fault(), course).orElse(null);
        boolean isReady =
                current.isDone()
                        && nextKeys.isDone()
                        && strike.moment() == null
                        && strike.trigger() == null;
        if (disruption == null
                || (disruption.kind().isolates() && !hasReplicas)
                || !(isReady || isHeld(strike))) {
            return StrikeProbe.NONE;
        }
        return disruption.kind().isolates()
                ? new Isolation(strike, disruption)
                : new Crash(strike, disruption);
    }

    /// What all probes share: they take the prepared keys, read a key back after healing, and prepare the next keys.
    private abstract class Attached implements StrikeProbe {
        final boolean isHeld;
        final Disruption disruption;
        private final CompletableFuture<Void> previous = current;
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        /// Null until the strike begins, and if the cluster did not answer before it.
        @Nullable ProbeKeys keys;

        Attached(Strike strike, Disruption disruption) {
            this.isHeld = isHeld(strike);
            this.disruption = disruption;
            current = ended;
        }

        CompletableFuture<Void> takeKeys() {
            CompletableFuture<Void> taken =
                    awaitKeys(previous).thenAccept(prepared -> keys = prepared.orElse(null));
            return recovery.delayStrikesUntil(taken, load);
        }

        /// Reads the keys of these changes, which also waits for the cluster to recover. In real time the strikes do that by themselves.
        CompletableFuture<Void> finish(List<Operation> changes) {
            LongPredicate isOver =
                    calls.polling.patience(Reach.FAILOVER_NANOS).or(now -> load.isOver());
            CompletableFuture<Void> recovered =
                    ProbeCalls.allInTurn(
                                    changes,
                                    change -> readBack(change, isOver).thenApply(read -> true))
                            .thenCompose(read -> {
                                prepareKeys(isOver);
                                ended.complete(null);
                                return nextKeys;
                            })
                            .thenAccept(prepared -> {});
            return isHeld && plan.awaitsFailover() && !spec.cluster().isRealTime()
                    ? recovery.delayStrikesUntil(recovered, load)
                    : completedFuture(null);
        }

        private CompletableFuture<Void> readBack(Operation change, LongPredicate isOver) {
            calls.keys.requireFinalRead(change);
            Optional<Operation> read = calls.readAfter(change);
            if (read.isEmpty() && calls.workload.read(change.requiredKey()).isPresent()) {
                // A queue is read at the end. A dequeue without an answer would excuse a loss.
                return completedFuture(null);
            }
            return calls.tryNodes(
                            isOver,
                            node ->
                                    calls.sendAll(
                                            node,
                                            List.of(
                                                    read.orElseGet(() ->
                                                            calls.newChange(
                                                                    change.requiredKey())))))
                    .thenAccept(answered -> {
                        if (answered) {
                            calls.keys.noteReadBack(change);
                        }
                    });
        }
    }

    /// Makes a change right before all nodes end, and reads its key when they are back.
    private final class Crash extends Attached {
        private Optional<Operation> acknowledged = Optional.empty();

        Crash(Strike strike, Disruption disruption) {
            super(strike, disruption);
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return takeKeys()
                    .thenCompose(
                            taken -> keys == null ? completedFuture(null) : change(keys.first()))
                    // An unsynced change that survives by chance would hide the mistake.
                    .thenRun(() -> cluster.loseAllUnsyncedData(isHeld));
        }

        private CompletableFuture<Void> change(String key) {
            int[] attempts = {isHeld ? 3 * calls.nodes().size() : 1};
            CompletableFuture<Boolean> changed =
                    calls.tryNodes(
                            now -> attempts[0]-- == 0 || load.isOver(),
                            node -> {
                                Operation change = calls.newChange(key);
                                return calls.sendAll(node, List.of(change))
                                        .thenApply(ok -> {
                                            acknowledged =
                                                    ok ? Optional.of(change) : Optional.empty();
                                            return ok;
                                        });
                            });
            return recovery.delayStrikesUntil(changed.thenAccept(any -> {}), load);
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            cluster.loseAllUnsyncedData(false);
            return finish(acknowledged.stream().toList());
        }
    }

    /// Runs an [IsolationProbe], and keeps a held strike in force until that is done.
    private final class Isolation extends Attached {
        private final CompletableFuture<Void> lifted = new CompletableFuture<>();
        private final long plannedNanos;
        private @Nullable IsolationProbe probe;
        private List<NodeId> victims = List.of();
        private boolean hitsLeader;
        private long inForceNanos;

        Isolation(Strike strike, Disruption disruption) {
            super(strike, disruption);
            plannedNanos = strike.durationNanos();
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return takeKeys();
        }

        @Override
        public void beginDuringStrike() {
            inForceNanos = load.nanos();
            List<NodeId> nodes = calls.nodes();
            victims =
                    nodes.stream()
                            .filter(node -> disruption.victims().contains(node.name()))
                            .toList();
            if (keys == null || victims.isEmpty()) {
                return;
            }
            Optional<NodeId> isolatedLeader =
                    guessLeaders(recorder.lastStruckLeader()).stream()
                            .filter(victims::contains)
                            .findFirst();
            hitsLeader = isolatedLeader.isPresent();
            probe =
                    new IsolationProbe(
                            calls,
                            keys,
                            isolatedLeader.orElse(victims.getFirst()),
                            nodes.stream().filter(node -> !victims.contains(node)).toList(),
                            disruption.kind() == Disruption.Kind.PAUSE,
                            spec.timeout().toNanos(),
                            new LoadTime(load.scheduler(), lifted));
            var unused = load.over().runAfterEither(lifted, () -> lifted.complete(null));
            unused = probe.othersWrote.thenRun(this::noteFailover);
            long lateNanos = plannedNanos - IsolationProbe.ANSWER_NANOS;
            // A follower may need twice as long as the quickest one to miss its leader.
            probe.begin(
                    awaitsLateRound()
                            ? Math.max(
                                    lateNanos,
                                    Math.max(
                                            IsolationProbe.ANSWER_NANOS,
                                            failoverNanos
                                                    + Math.min(failoverNanos, MAX_EXTRA_NANOS)))
                            : lateNanos);
        }

        private boolean awaitsLateRound() {
            return isHeld && plan.awaitsFailover() && !(hitsLeader && knowsLeader);
        }

        private void noteFailover() {
            long tookNanos = load.nanos() - inForceNanos;
            if (isHeld && plan.awaitsFailover()) {
                failoverNanos = Math.max(failoverNanos, tookNanos);
                if (tookNanos > SLOW_NANOS) {
                    recovery.awaitAnswersBetweenStrikes();
                }
            }
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            IsolationProbe running = probe;
            if (running == null) {
                return completedFuture(null);
            }
            int nodes = disruptions.nodes().size();
            long left =
                    disruptions.nodes().stream()
                            .filter(node ->
                                    !cluster.lost().contains(node)
                                            && !disruption.victims().contains(node.name()))
                            .count();
            boolean mayFailOver =
                    2 * left > nodes && !needsEveryNode && !(hitsLeader && hasFixedLeader);
            CompletableFuture<Void> done =
                    isHeld && plan.awaitsFailover() && mayFailOver
                            ? awaitAnswers(running)
                            : completedFuture(null);
            return recovery.delayStrikesUntil(done.thenCompose(over -> running.queueReads()), load)
                    .thenRun(() -> lifted.complete(null));
        }

        private CompletableFuture<Void> awaitAnswers(IsolationProbe running) {
            boolean elects = failover == Failover.AUTOMATIC;
            long boundNanos = elects ? Reach.FAILOVER_NANOS : Reach.UNDECLARED_FAILOVER_NANOS;
            return CompletableFuture.anyOf(
                            running.othersWrote,
                            load.waitUntil(inForceNanos + boundNanos + MARGIN_NANOS))
                    .thenCompose(either -> {
                        if (running.othersWrote.isDone()) {
                            return awaitsLateRound() ? running.lateRound : running.firstRound;
                        }
                        if (!elects) {
                            needsEveryNode = knowsLeader ? !hitsLeader : !possibleLeaders.isEmpty();
                            hasFixedLeader = true;
                            possibleLeaders = victims;
                        }
                        return completedFuture(null);
                    });
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            lifted.complete(null);
            return finish(probe == null ? List.of() : probe.changesToReadBack());
        }
    }
}
