package dev.ordeal.workloads.plan;

import static dev.ordeal.nemesis.fault.Membership.TRANSFER;

import dev.ordeal.checker.reach.Disruption.Kind;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.Probing;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.Failover;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.Membership;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.Absences.Absence;
import dev.ordeal.workloads.plan.Disruptions.Role;
import dev.ordeal.workloads.workload.Mistakes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Works out which [mistakes][Mistake] the run of a plan can test, and gives a new plan the probes and strikes for them.
public final class ProbePlanner {
    private final Scenario scenario;
    private final RunSpec spec;
    private final Services services;
    private final Disruptions disruptions;
    private final Absences absences;
    private final List<Mistake> mistakes;
    private final boolean hasReplicas;

    /// Null until somebody asks for it.
    private @Nullable HardestCasePlan hardestCases;

    public ProbePlanner(Scenario scenario) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.services = spec.services();
        this.disruptions = new Disruptions(services.nodes());
        this.absences = new Absences(services.nodes(), spec.faults());
        this.mistakes = CheckedMistakes.find(scenario, disruptions);
        this.hasReplicas =
                !mistakes.isEmpty()
                        && Goals.findRoles(spec).selectVoters(services.clientNodes()).size() >= 3
                        && !spec.testsApplication();
    }

    public List<Mistake> mistakes() {
        return mistakes;
    }

    public HardestCasePlan planHardestCases() {
        if (hardestCases == null) {
            hardestCases = new HardestCasePlan(scenario, this);
        }
        return hardestCases;
    }

    public RetryPlanner planRetries() {
        return new RetryPlanner(scenario, mistakes);
    }

    public MemberPlanner planMembers() {
        return new MemberPlanner(scenario, this);
    }

    public ServicePlanner planService() {
        return new ServicePlanner(scenario);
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
        return hasReplicas;
    }

    /// Selects a requested fault that causes this disruption at a node with this role; empty if the run cannot probe one. A fault
    /// that cuts off a single node is preferred to one that cuts off a group.
    private Optional<Fault> selectFault(Kind kind, Role role) {
        return spec.faults().stream()
                .filter(fault ->
                        (hasReplicas || !kind.isolates())
                                && disruptions.canCause(kind, role, fault))
                .min(Comparator.comparing(disruptions::cutsGroups));
    }

    /// Selects a requested fault that makes a premise hold; empty if there is none, or the premise is not about faults.
    private Optional<Fault> selectFault(Premise premise) {
        return switch (premise) {
            case CUTS_LEADER -> selectFault(Kind.CUT, Role.LEADER);
            case CUTS_FOLLOWER -> selectFault(Kind.CUT, Role.FOLLOWER);
            case ISOLATES_LEADER ->
                    selectFault(Premise.CUTS_LEADER).or(() -> selectFault(Kind.PAUSE, Role.LEADER));
            case ISOLATES_FOLLOWER ->
                    selectFault(Premise.CUTS_FOLLOWER)
                            .or(() -> selectFault(Kind.PAUSE, Role.FOLLOWER));
            case KILLS_ALL -> selectFault(Kind.KILL_ALL, Role.LEADER);
            case CUTS_ALL_POWER -> selectFault(Kind.POWER_ALL, Role.LEADER);
            default -> Optional.empty();
        };
    }

    /// Whether a premise about a role holds whichever node leads. With `partition:n3`, nobody can promise that it does.
    private boolean holdsForAnyLeader(Premise premise) {
        List<Fault> faults = spec.faults();
        if (faults.stream().noneMatch(AtService.class::isInstance)) {
            return true;
        }
        Set<Kind> cut = EnumSet.of(Kind.CUT);
        Set<Kind> isolation = EnumSet.of(Kind.CUT, Kind.PAUSE);
        return switch (premise) {
            case CUTS_LEADER -> disruptions.canAlwaysCause(cut, Role.LEADER, faults);
            case CUTS_FOLLOWER -> disruptions.canAlwaysCause(cut, Role.FOLLOWER, faults);
            case ISOLATES_LEADER -> disruptions.canAlwaysCause(isolation, Role.LEADER, faults);
            case ISOLATES_FOLLOWER -> disruptions.canAlwaysCause(isolation, Role.FOLLOWER, faults);
            default -> true;
        };
    }

    /// Selects the requested faults with which further strikes can make the opportunities for this mistake.
    List<Fault> selectFaultsFor(Mistake mistake) {
        if (Mistake.OF_SERVICE.contains(mistake)) {
            return planService().selectFault(mistake).stream().toList();
        }
        Optional<Fault> usual =
                mistake.premises().stream()
                        .flatMap(premise -> selectFault(premise).stream())
                        .findFirst();
        Optional<Fault> ofGroup =
                selectFault(Kind.CUT, Role.LEADER_WITH_FOLLOWERS)
                        .filter(any -> mistake.premises().contains(Premise.CUTS_LEADER));
        return Stream.concat(usual.stream(), ofGroup.stream()).toList();
    }

    /// Lists the ways in which the run can take a node away that must then catch up, the most useful first; empty if it has no such
    /// mistake to test.
    List<Absence> listAbsences() {
        return testsCatchUp() ? absences.listPossible() : List.of();
    }

    private boolean testsCatchUp() {
        return hasReplicas && mistakes.contains(Mistake.WRONG_AFTER_CATCH_UP);
    }

    /// Returns the pattern of the log lines that show the transfer of a snapshot.
    public Pattern compileTransferPattern() {
        return Compaction.compileTransferPattern(
                KnownSystems.named(spec.system())
                        .map(system -> Explorable.of(system).transferLines())
                        .orElse(List.of()));
    }

    /// Whether a requested fault kills all nodes together.
    public boolean killsAllNodes() {
        return selectFault(Premise.KILLS_ALL).isPresent();
    }

    /// Whether the run has a means to make another node the leader.
    private boolean canReplaceLeader() {
        boolean transfers =
                KnownSystems.named(spec.system())
                        .filter(system ->
                                system instanceof Membership members
                                        && members.whyNoTransfer().isEmpty())
                        .isPresent();
        return (transfers && allowsTransfer()) || absences.canTakeLeaderAway();
    }

    public boolean allowsTransfer() {
        return allows(TRANSFER);
    }

    /// Whether a probe may use a fault: the system's `tolerates` does not turn it off, or the run has requested it anyway.
    boolean allows(Fault fault) {
        Map<String, Boolean> tolerates =
                KnownSystems.named(spec.system())
                        .map(system -> Explorable.of(system).tolerates())
                        .orElse(Map.of());
        return spec.faults().contains(fault)
                || tolerates.getOrDefault(
                        fault.kind() + ":" + fault.variant(),
                        tolerates.getOrDefault(fault.kind(), true));
    }

    /// What the goal of the run says about mistakes.
    Probing toProbing() {
        ServicePlanner service = planService();
        if (mistakes.isEmpty() && service.listMistakes().isEmpty()) {
            return Probing.NONE;
        }
        ProbePlan probes = scenario.rules().probes();
        Set<Premise> premises = EnumSet.noneOf(Premise.class);
        Stream.of(Premise.values())
                .filter(premise -> selectFault(premise).isPresent() && holdsForAnyLeader(premise))
                .forEach(premises::add);
        addIf(hasReplicas, Premise.HAS_REPLICAS, premises);
        addIf(knowsLeader(), Premise.KNOWS_LEADER, premises);
        addIf(failover() != Failover.NONE, Premise.FAILS_OVER, premises);
        boolean hasOwnOperations = !Mistakes.isBuiltIn(spec.workload());
        // The load leaves a probe of the user's operations alone with its keys.
        addIf(
                !probes.sendsProbes() || probes.probesFreshKeys() || hasOwnOperations,
                Premise.HAS_FRESH_KEYS,
                premises);
        addIf(probes.sendsProbes(), Premise.HAS_PROBES, premises);
        // Shrinking drops the requests together with the strikes that a probe would need.
        boolean probesItsStrikes =
                probes.sendsProbes()
                        && probesStrikes()
                        && !scenario.plan().requests().entries().isEmpty();
        addIf(probesItsStrikes, Premise.PROBES_STRIKES, premises);
        addIf(
                probesItsStrikes && scenario.strikes().stream().anyMatch(probes::catchesUpAfter),
                Premise.PROBES_CATCH_UP,
                premises);
        boolean takesNodeAway = testsCatchUp() && absences.isAnyPossible();
        addIf(takesNodeAway, Premise.TAKES_NODE_AWAY, premises);
        addIf(takesNodeAway && canReplaceLeader(), Premise.CAN_REPLACE_LEADER, premises);
        addIf(
                !probes.sendsProbes() || probes.awaitsFailover(),
                Premise.MAY_PROLONG_STRIKES,
                premises);
        premises.addAll(planHardestCases().listPremises());
        RetryPlanner retries = planRetries();
        MemberPlanner members = planMembers();
        premises.addAll(retries.listPremises());
        premises.addAll(members.listPremises());
        premises.addAll(service.listPremises(knowsLeader()));
        addIf(probes.probesPromises(), Premise.PROBES_PROMISES, premises);
        return new Probing(
                Stream.of(
                                mistakes,
                                service.listMistakes(),
                                retries.listMistakes(),
                                members.listMistakes())
                        .flatMap(List::stream)
                        .toList(),
                premises,
                services.nodes().stream().map(NodeId::name).toList(),
                failover() == Failover.AUTOMATIC,
                probes.awaitsFailover(),
                CheckedMistakes.findUnjudged(scenario, mistakes),
                hasOwnOperations,
                /* needsFinishedProbes= */ true,
                KnownSystems.named(spec.system())
                        .filter(system -> takesNodeAway)
                        .map(system -> Compaction.adviseForRun(system, ProbePlan.CATCH_UP_WRITES))
                        .orElse(""));
    }

    /// Lists the mistakes that the plan has probes for. Its run may still show that the system has no opportunity for one.
    public List<Mistake> listPlannedMistakes() {
        return toProbing().listPlannedMistakes();
    }

    private static void addIf(boolean holds, Premise premise, Set<Premise> premises) {
        if (holds) {
            premises.add(premise);
        }
    }

    /// Returns the plan with probes, and with its [RequiredStrikes] first unless the user has set the pace. Call it when the plan has its [requests][Goals#requesting].
    ///
    /// @param hasFixedKeys whether the user allows no keys beyond those of the load
    public Scenario addProbes(FaultPace pace, boolean hasFixedKeys) {
        Scenario probed = planProbes(pace, hasFixedKeys);
        return pace.chosen() == null ? new RequiredStrikes(probed).moveToFront() : probed;
    }

    private Scenario planProbes(FaultPace pace, boolean hasFixedKeys) {
        if (mistakes.isEmpty()) {
            return scenario;
        }
        List<Strike> strikes = new ArrayList<>(scenario.plan().strikes());
        List<Strike> held = new ArrayList<>();
        for (Kind kind : probesStrikes() ? Kind.values() : new Kind[0]) {
            held.addAll(selectHeldStrikes(kind, strikes, pace));
        }
        List<Strike> catchUps =
                probesStrikes() && pace.chosen() == null
                        ? selectCatchUpStrike(strikes, held, pace).stream().toList()
                        : List.of();
        if (probesStrikes() && pace.chosen() == null) {
            held.addAll(catchUps);
            for (Fault fault : planService().listFaultsToHold(knowsLeader())) {
                held.add(selectFreeStrike(fault, strikes, held, pace));
            }
            planMembers()
                    .selectMissingFault(strikes)
                    .ifPresent(fault -> {
                        strikes.add(drawLastStrike(fault, strikes, pace));
                        held.add(strikes.getLast());
                    });
        }
        strikes.sort(Comparator.comparingLong(Strike::atNanos));
        boolean isBuiltIn = Mistakes.isBuiltIn(spec.workload());
        if (!isBuiltIn && held.isEmpty() && catchUps.isEmpty()) {
            return scenario;
        }
        // A key beyond those of the load is not one that the user's own operations would have.
        boolean usesFreshKeys = isBuiltIn && !hasFixedKeys;
        ProbePlan probes =
                new ProbePlan(
                        true,
                        usesFreshKeys,
                        pace.chosen() == null,
                        true,
                        List.of(),
                        List.of(),
                        null);
        return scenario.with(scenario.plan().withStrikes(strikes))
                .withRules(scenario.rules().with(probes.holding(held).catchingUpAfter(catchUps)));
    }

    /// Selects the strikes that wait for their probes, the earliest first. A strike of another variant gets the fault that is needed,
    /// and if the plan has too few strikes of that kind, further ones are added at its end.
    private List<Strike> selectHeldStrikes(Kind kind, List<Strike> strikes, FaultPace pace) {
        List<Strike> held = new ArrayList<>();
        int place = 0;
        for (Role role : listRoles(kind)) {
            Fault fault = selectFault(kind, role).orElse(null);
            for (boolean isFound = fault == null; !isFound; place++) {
                if (place == strikes.size()) {
                    strikes.add(drawLastStrike(Objects.requireNonNull(fault), strikes, pace));
                }
                isFound = adapt(strikes, place, kind, role, Objects.requireNonNull(fault));
                if (isFound) {
                    held.add(strikes.get(place));
                }
            }
        }
        return held;
    }

    /// Selects the strike after which a node must catch up; empty if no requested fault takes a node away. It is a late one, because
    /// the held ones show whether the system fails over.
    private Optional<Strike> selectCatchUpStrike(
            List<Strike> strikes, List<Strike> held, FaultPace pace) {
        return listAbsences().stream()
                .findFirst()
                .map(best -> selectFreeStrike(best.fault(), strikes, held, pace));
    }

    /// Gives this fault to the last strike that may have it and is not held yet. If there is none, one is added.
    private Strike selectFreeStrike(
            Fault fault, List<Strike> strikes, List<Strike> held, FaultPace pace) {
        for (int place = strikes.size() - 1; place >= 0; place--) {
            Strike strike = strikes.get(place);
            if (!held.contains(strike)
                    && strike.moment() == null
                    && strike.course() == null
                    && mayReplace(strike.fault(), fault)) {
                strikes.set(place, strike.withFault(fault));
                return strikes.get(place);
            }
        }
        strikes.add(drawLastStrike(fault, strikes, pace));
        return strikes.getLast();
    }

    /// Makes the strike at this place cause the disruption, if need be with the other fault. Returns whether that is possible.
    private boolean adapt(List<Strike> strikes, int place, Kind kind, Role role, Fault fault) {
        Strike strike = strikes.get(place);
        if (strike.moment() != null || strike.course() != null) {
            return false;
        }
        if (disruptions.canCause(kind, role, strike.fault())
                && disruptions.cutsGroups(strike.fault()) == disruptions.cutsGroups(fault)) {
            return true;
        }
        boolean replaces = mayReplace(strike.fault(), fault);
        if (replaces) {
            strikes.set(place, strike.withFault(fault));
        }
        return replaces;
    }

    private Strike drawLastStrike(Fault fault, List<Strike> strikes, FaultPace pace) {
        int id = 1 + strikes.stream().mapToInt(Strike::id).max().orElse(0);
        long atNanos =
                strikes.stream().mapToLong(Strike::endNanos).max().orElse(0)
                        + FaultPace.RECOVERY_GAP_NANOS;
        return new Strike(
                id,
                atNanos,
                pace.chosen() == null
                        ? Extension.durationNanos(fault, scenario)
                        : pace.chosen().lasting().toNanos(),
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

    /// Lists the roles of the nodes that held strikes must hit. If the leader is unknown, each node gets one. A follower needs no
    /// pause if it can be cut off.
    private List<Role> listRoles(Kind kind) {
        HardestCasePlan hardest = planHardestCases();
        if (!kind.isolates()) {
            int crashes =
                    hardest.countCrashesWithoutLeader() + (hardest.testsLeadersCopy(kind) ? 1 : 0);
            return Collections.nCopies(crashes, Role.LEADER);
        }
        if (kind == Kind.PAUSE && selectFault(Premise.CUTS_FOLLOWER).isPresent()) {
            return List.of(Role.LEADER);
        }
        if (!knowsLeader()) {
            return Collections.nCopies(services.clientNodes().size(), Role.FOLLOWER);
        }
        // On real nodes, a strike for the second follower would make a short run much longer.
        int followers = spec.cluster().isRealTime() && countStrikes(kind) < 3 ? 1 : 2;
        List<Role> roles = new ArrayList<>(List.of(Role.LEADER));
        roles.addAll(Collections.nCopies(followers, Role.FOLLOWER));
        hardest.listLeaderSides().forEach(size -> roles.add(Role.LEADER_WITH_FOLLOWERS));
        return List.copyOf(roles);
    }

    /// Counts the planned strikes that could isolate a follower in this way.
    private long countStrikes(Kind kind) {
        return selectFault(kind, Role.FOLLOWER).stream()
                .flatMap(fault ->
                        scenario.strikes().stream()
                                .filter(strike -> mayReplace(strike.fault(), fault)))
                .count();
    }
}
