package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.checker.reach.ServiceCase;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.ServiceFaults;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.probes.ProbeStrikes.Running;
import dev.ordeal.workloads.run.strikes.StrikeProbe;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Probes availability under the held strikes that isolate nobody: a crash of a minority, or a partial partition. Each is aimed at the
/// leader, and lasts until the other nodes serve or their silence is a violation.
final class ServiceProbes {
    /// How much earlier than the others some followers are no longer heard by the leader. It is no multiple of a usual timeout.
    private static final long STAGGER_NANOS = 270_000_000L;

    private final Cluster cluster;
    private final ProbeCalls calls;
    private final RecoveryWait recovery;
    private final LoadTime load;
    private final ProbeStrikes strikes;
    private final boolean knowsLeader;
    private final long stallNanos;
    private final long bridgeNanos;

    /// Empty unless the system has promised to serve during faults.
    private final Optional<ServiceFaults> faults;

    /// How many strikes were aimed for each case so far.
    private final Map<ServiceCase, Integer> turns = new EnumMap<>(ServiceCase.class);

    ServiceProbes(
            RunSpec spec,
            ProbePlanner planner,
            Cluster cluster,
            ProbeCalls calls,
            RecoveryWait recovery,
            LoadTime load,
            ProbeStrikes strikes) {
        this.cluster = cluster;
        this.calls = calls;
        this.recovery = recovery;
        this.load = load;
        this.strikes = strikes;
        this.knowsLeader = planner.knowsLeader();
        this.stallNanos = spec.cluster().computeStallNanos();
        this.bridgeNanos = planner.planService().computeDisruptionNanos();
        this.faults = planner.planService().findProbedFaults();
    }

    /// Whether the other nodes must serve during a strike of this fault at the leader.
    boolean canProbe(Fault fault) {
        return !listCases(fault).isEmpty();
    }

    private List<ServiceCase> listCases(Fault fault) {
        return Stream.of(ServiceCase.values())
                .filter(kind ->
                        faults.filter(it -> it.canHitLeader(fault, List.of(kind))).isPresent())
                .toList();
    }

    /// Aims a strike that it [can probe][#canProbe] at the leader, for the case that has had the fewest strikes. If the leader is
    /// unknown, the nodes take turns.
    Course aim(Strike strike, Course drawn, Optional<NodeId> leader) {
        ServiceFaults promised = faults.orElseThrow();
        ServiceCase kind =
                listCases(strike.fault()).stream()
                        .min(Comparator.comparing(it -> turns.getOrDefault(it, 0)))
                        .orElseThrow();
        int turn = turns.merge(kind, 1, Integer::sum);
        List<NodeId> nodes = promised.listNodes();
        NodeId victim = leader.filter(any -> knowsLeader).orElse(nodes.get(turn % nodes.size()));
        return promised.aimAt(victim, kind, strike.fault(), leader, strike.choice())
                .map(course ->
                        kind == ServiceCase.BRIDGED
                                ? promised.leaveInMinority(victim, course)
                                : course)
                .orElse(drawn);
    }

    /// Classifies the course of a strike; empty unless the other nodes must serve during it. They need not once a node is lost.
    Optional<ServiceCase.Hit> classify(Strike strike, Course course) {
        return faults.filter(any -> cluster.lost().isEmpty())
                .flatMap(it -> it.classify(strike.fault(), course));
    }

    StrikeProbe newProbe(ProbeTurns.Turn turn, Course course, ServiceCase.Hit hit) {
        return new Probe(turn, course, hit);
    }

    private final class Probe implements StrikeProbe {
        private final ProbeTurns.Turn turn;
        private final Course course;
        private final ServiceCase.Hit hit;
        private long inForceNanos;

        /// Cuts some of the strike's links ahead of it; null if there is no such cut.
        private @Nullable Running earlyCut;

        Probe(ProbeTurns.Turn turn, Course course, ServiceCase.Hit hit) {
            this.turn = turn;
            this.course = course;
            this.hit = hit;
        }

        @Override
        public CompletableFuture<Void> runBeforeStrike() {
            return turn.takeRounds()
                    .thenCompose(taken ->
                            hit.kind() == ServiceCase.DEAF && turn.rounds().isPresent()
                                    ? recovery.delayStrikesUntil(prepareDeafLeader(), load)
                                    : completedFuture(null));
        }

        /// Prepares the hardest case of a leader that hears nobody. Its retries must reach the followers, also over new connections.
        /// And they must do so at different times: followers that miss it together elect in a gap between two retries, while those
        /// that miss it in turn refuse each other their votes. So it first loses a minority of them.
        private CompletableFuture<Void> prepareDeafLeader() {
            cluster.connectThroughOneWayCuts(true);
            if (!(course.steps().getFirst().injection() instanceof Injection.Cut(var links))) {
                return completedFuture(null);
            }
            SortedSet<Link> first = new TreeSet<>(links.stream().limit(links.size() / 2).toList());
            earlyCut = strikes.begin(turn.strike.fault(), Course.of(new Injection.Cut(first)));
            return earlyCut.inForce().thenCompose(struck -> load.waitFor(STAGGER_NANOS));
        }

        @Override
        public void beginDuringStrike() {
            inForceNanos = load.nanos();
        }

        @Override
        public CompletableFuture<Void> runBeforeLift() {
            return turn.rounds()
                    .map(rounds -> recovery.delayStrikesUntil(awaitService(rounds), load))
                    .orElseGet(() -> completedFuture(null))
                    .thenCompose(
                            over -> earlyCut == null ? completedFuture(null) : earlyCut.lift());
        }

        /// No further strike begins meanwhile, so `progress` gets a stretch without other faults.
        private CompletableFuture<Void> awaitService(PreparedRounds rounds) {
            List<NodeId> asked =
                    calls.nodes().stream()
                            .filter(node -> hit.reachable().contains(node.name()))
                            .toList();
            boolean isBridge = hit.kind() == ServiceCase.BRIDGED;
            long settledNanos =
                    inForceNanos + (isBridge ? bridgeNanos : hit.kind().settlingNanos());
            long stalledNanos = Math.max(load.nanos(), settledNanos) + stallNanos;
            recovery.setLightLoad(isBridge);
            return load.waitUntil(settledNanos)
                    .thenRun(() -> recovery.setLightLoad(false))
                    .thenCompose(settled ->
                            new MajorityWait(calls, rounds, load)
                                    .send(
                                            asked,
                                            rounds.first().staleCases(),
                                            now -> now >= stalledNanos,
                                            new ArrayList<>()))
                    .thenAccept(isServed -> {});
        }

        @Override
        public CompletableFuture<Void> runAfterLift() {
            cluster.connectThroughOneWayCuts(false);
            return turn.finish(List.of());
        }
    }
}
