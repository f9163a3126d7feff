package dev.ordeal.workloads.plan;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.reach.Disruption.Kind;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.Probing;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.Mistakes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Works out which [mistakes][Mistake] the run of a plan can test, and gives a new plan the probes and strikes for them.
public final class ProbePlanner {
    private final Scenario scenario;
    private final RunSpec spec;
    private final Services services;
    private final Disruptions disruptions;
    private final List<Mistake> mistakes;

    public ProbePlanner(Scenario scenario) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.services = spec.services();
        this.disruptions = new Disruptions(services.nodes());
        this.mistakes = findMistakes(scenario);
    }

    /// The mistakes of the workload, unless a check of its history is ignored.
    private static List<Mistake> findMistakes(Scenario scenario) {
        RunSpec spec = scenario.spec();
        Judging judging = scenario.rules().judging();
        List<String> checks = spec.workloadChecks(judging.claim());
        boolean isUnchecked =
                checks.stream()
                        .filter(check -> CheckRole.ofBuiltIn(check) == CheckRole.HISTORY)
                        .anyMatch(judging.ignoredChecks()::contains);
        return isUnchecked || !scenario.plan().episodes().isEmpty()
                ? List.of()
                : Mistakes.of(spec.workload(), checks, spec.lacking());
    }

    public List<Mistake> mistakes() {
        return mistakes;
    }

    public Failover failover() {
        return KnownSystems.named(spec.system())
                .map(TestedSystem::failover)
                .orElse(Failover.UNKNOWN);
    }

    /// Whether the system tells its leader, and clients can reach that node.
    public boolean knowsLeader() {
        // A system that exists only in the simulator always tells.
        boolean tells =
                KnownSystems.named(spec.system()).map(Leadership.class::isInstance).orElse(true);
        return tells && services.clientNodes().size() == services.nodes().size();
    }

    /// Whether strikes get probes. Those beside an upgrade do not, because no strike can be added if a probe fails.
    public boolean probesStrikes() {
        return spec.upgradeFrom() == null && mistakes.stream().anyMatch(Mistake::needsStrike);
    }

    public boolean hasReplicas() {
        return services.clientNodes().size() >= 3 && !spec.testsApplication();
    }

    /// Selects a requested fault that causes this disruption; empty if the run cannot probe one.
    private Optional<Fault> selectFault(Kind kind) {
        return kind.isolates() && !hasReplicas()
                ? Optional.empty()
                : disruptions.select(kind, spec.faults());
    }

    /// Selects a requested fault with which another strike can make an opportunity for this mistake.
    Optional<Fault> selectFaultFor(Mistake mistake) {
        List<Premise> premises = mistake.premises();
        Stream<Kind> kinds =
                Stream.of(Kind.values())
                        .filter(kind ->
                                switch (kind) {
                                    case CUT -> premises.contains(Premise.HAS_REPLICAS);
                                    case PAUSE ->
                                            premises.contains(Premise.ISOLATES)
                                                    || premises.contains(Premise.ISOLATES_FOLLOWER);
                                    case KILL_ALL -> premises.contains(Premise.KILLS_ALL);
                                    case POWER_ALL -> premises.contains(Premise.CUTS_ALL_POWER);
                                });
        return kinds.flatMap(kind -> selectFault(kind).stream())
                .filter(fault ->
                        !fault.aimsAtTheLeader() || !premises.contains(Premise.MAJORITY_WRITES))
                .findFirst();
    }

    /// What the goal of the run says about mistakes.
    Probing toProbing() {
        if (mistakes.isEmpty()) {
            return Probing.NONE;
        }
        ProbePlan probes = scenario.rules().probes();
        Optional<Fault> cut = selectFault(Kind.CUT);
        List<Fault> isolating =
                Stream.concat(cut.stream(), selectFault(Kind.PAUSE).stream()).toList();
        Set<Premise> premises = EnumSet.noneOf(Premise.class);
        addIf(hasReplicas(), Premise.HAS_REPLICAS, premises);
        addIf(!isolating.isEmpty(), Premise.ISOLATES, premises);
        addIf(cut.isPresent(), Premise.CUTS_LINKS, premises);
        addIf(selectFault(Kind.KILL_ALL).isPresent(), Premise.KILLS_ALL, premises);
        addIf(selectFault(Kind.POWER_ALL).isPresent(), Premise.CUTS_ALL_POWER, premises);
        addIf(knowsLeader(), Premise.KNOWS_LEADER, premises);
        addIf(failover() != Failover.NONE, Premise.FAILS_OVER, premises);
        addIf(
                !isolating.stream().allMatch(Fault::aimsAtTheLeader),
                Premise.ISOLATES_FOLLOWER,
                premises);
        addIf(
                cut.filter(fault -> !fault.aimsAtTheLeader()).isPresent(),
                Premise.CUTS_FOLLOWER,
                premises);
        addIf(!probes.sendsProbes() || probes.probesFreshKeys(), Premise.HAS_FRESH_KEYS, premises);
        addIf(probes.sendsProbes(), Premise.HAS_PROBES, premises);
        // Shrinking drops the requests together with the strikes that a probe would need.
        addIf(
                probes.sendsProbes()
                        && probesStrikes()
                        && !scenario.plan().requests().entries().isEmpty(),
                Premise.PROBES_STRIKES,
                premises);
        return new Probing(
                mistakes,
                premises,
                services.nodes().stream().map(NodeId::name).toList(),
                failover() == Failover.AUTOMATIC,
                probes.awaitsFailover());
    }

    private static void addIf(boolean holds, Premise premise, Set<Premise> premises) {
        if (holds) {
            premises.add(premise);
        }
    }

    /// Returns the plan with probes. Call it when the plan has its [requests][Goals#requesting].
    ///
    /// @param hasFixedKeys whether the user allows no keys beyond those of the load
    public Scenario addProbes(FaultPace pace, boolean hasFixedKeys) {
        if (mistakes.isEmpty()) {
            return scenario;
        }
        List<Strike> strikes = new ArrayList<>(scenario.plan().strikes());
        List<Strike> held = new ArrayList<>();
        for (Kind kind : probesStrikes() ? Kind.values() : new Kind[0]) {
            selectFault(kind)
                    .ifPresent(fault -> held.addAll(selectHeldStrikes(kind, fault, strikes)));
        }
        strikes.sort(Comparator.comparingLong(Strike::atNanos));
        // The user's own checks may rely on the names of the keys.
        boolean usesFreshKeys = !hasFixedKeys && spec.userChecks().isEmpty();
        ProbePlan probes = new ProbePlan(true, usesFreshKeys, pace.chosen() == null, List.of());
        return scenario.with(scenario.plan().withStrikes(strikes))
                .withRules(scenario.rules().with(probes.holding(held)));
    }

    /// Selects the strikes that wait for their probes, the earliest first. If the plan has too few with this fault, strikes of the same
    /// kind get it, and then further ones are added at the end.
    private List<Strike> selectHeldStrikes(Kind kind, Fault fault, List<Strike> strikes) {
        List<Fault> alike =
                spec.faults().stream()
                        .filter(other -> disruptions.findKind(other).equals(Optional.of(kind)))
                        .toList();
        List<Strike> held = new ArrayList<>();
        int place = 0;
        while (held.size() < countHeldStrikes(kind, fault)) {
            if (place == strikes.size()) {
                strikes.add(drawLastStrike(fault, strikes));
            }
            Strike strike = strikes.get(place);
            // Only the first goes to the leader.
            boolean fits =
                    alike.contains(strike.fault())
                            && (held.isEmpty() || !strike.fault().aimsAtTheLeader());
            if (strike.moment() == null
                    && strike.course() == null
                    && (fits || mayReplace(strike.fault(), fault))) {
                strikes.set(place, fits ? strike : strike.withFault(fault));
                held.add(strike);
            }
            place++;
        }
        return held;
    }

    private Strike drawLastStrike(Fault fault, List<Strike> strikes) {
        int id = 1 + strikes.stream().mapToInt(Strike::id).max().orElse(0);
        long atNanos =
                strikes.stream().mapToLong(Strike::endNanos).max().orElse(0)
                        + FaultPace.RECOVERY_GAP_NANOS;
        return new Strike(
                id,
                atNanos,
                Extension.durationNanos(fault, scenario),
                fault,
                spec.seed() * 31 + id);
    }

    /// Whether each entry of `--faults` that a strike satisfies would still be satisfied with the other fault.
    private boolean mayReplace(Fault planned, Fault other) {
        List<RequestedFault> entries = scenario.plan().requests().entries();
        return planned.kind().equals(other.kind())
                && entries.stream()
                        .filter(entry -> entry.includes(planned.kind(), planned.variant()))
                        .allMatch(entry -> entry.includes(other.kind(), other.variant()));
    }

    /// One strike isolates the leader, and another a follower. If the leader is unknown, each node gets one. Where a cut can do that,
    /// one pause is enough.
    private int countHeldStrikes(Kind kind, Fault fault) {
        boolean cutsFollower =
                selectFault(Kind.CUT).filter(cut -> !cut.aimsAtTheLeader()).isPresent();
        if (!kind.isolates() || fault.aimsAtTheLeader() || (kind == Kind.PAUSE && cutsFollower)) {
            return 1;
        }
        return knowsLeader() ? 2 : services.clientNodes().size();
    }
}
