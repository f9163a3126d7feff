package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Chooses which node a strike isolates, and learns from the probe of each isolation who leads and how long a failover takes.
final class Isolations {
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
    private final boolean knowsLeader;
    private final Map<NodeId, Integer> heldIsolations = new HashMap<>();

    /// The kinds of fault whose last held strike went to the leader.
    private final Set<String> kindsAtLeader = new HashSet<>();

    /// The longest time for which the other nodes have left a change unacknowledged during a held strike.
    private long failoverNanos;

    /// Whether nobody takes over from the leader, so that only followers are worth isolating for long.
    private boolean hasFixedLeader;

    /// The nodes during whose isolation nobody took over. If the system does not tell its leader, one of them is the fixed leader.
    private List<NodeId> possibleLeaders = List.of();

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
        this.spec = spec;
        this.cluster = cluster;
        this.recorder = recorder;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.disruptions = new Disruptions(spec.services().nodes());
        this.failover = planner.failover();
        this.knowsLeader = planner.knowsLeader();
        this.hasFixedLeader = failover == Failover.NONE;
    }

    /// Aims the held strikes of a kind at the leader and at a follower in turn. If the leader is unknown, all nodes take turns,
    /// beginning with the one that has last acknowledged a change.
    Course aim(Strike strike, Course drawn, Optional<NodeId> leader) {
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

    StrikeProbe newProbe(ProbeTurns.Turn turn, Strike strike, Disruption disruption) {
        return new Isolation(turn, strike, disruption);
    }

    /// Runs an [IsolationProbe], and keeps a held strike in force until that is done.
    private final class Isolation implements StrikeProbe {
        private final ProbeTurns.Turn turn;
        private final Disruption disruption;
        private final CompletableFuture<Void> lifted = new CompletableFuture<>();
        private final long plannedNanos;
        private @Nullable IsolationProbe probe;
        private List<NodeId> victims = List.of();
        private boolean hitsLeader;
        private long inForceNanos;

        Isolation(ProbeTurns.Turn turn, Strike strike, Disruption disruption) {
            this.turn = turn;
            this.disruption = disruption;
            plannedNanos = strike.durationNanos();
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return turn.takeKeys();
        }

        @Override
        public void beginDuringStrike() {
            inForceNanos = load.nanos();
            List<NodeId> nodes = calls.nodes();
            victims =
                    nodes.stream()
                            .filter(node -> disruption.victims().contains(node.name()))
                            .toList();
            ProbeKeys keys = turn.keys().orElse(null);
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
            return turn.awaitsFailover && !(hitsLeader && knowsLeader);
        }

        private void noteFailover() {
            long tookNanos = load.nanos() - inForceNanos;
            if (turn.awaitsFailover) {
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
            long remainingNodes =
                    disruptions.nodes().stream()
                            .filter(node ->
                                    !cluster.lost().contains(node)
                                            && !disruption.victims().contains(node.name()))
                            .count();
            boolean mayFailOver =
                    2 * remainingNodes > nodes
                            && !needsEveryNode
                            && !(hitsLeader && hasFixedLeader);
            CompletableFuture<Void> done =
                    turn.awaitsFailover && mayFailOver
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
            return turn.finish(probe == null ? List.of() : probe.changesToReadBack());
        }
    }
}
