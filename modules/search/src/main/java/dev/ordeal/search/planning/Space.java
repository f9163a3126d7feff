package dev.ordeal.search.planning;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.CallFault;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.system.Explorable;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.search.Tolerance;
import dev.ordeal.search.coverage.Candidate;
import dev.ordeal.search.experiment.Share;
import dev.ordeal.search.strategy.RestartBudget;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.RunRules;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.LiveClusters;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What a search may draw.
///
/// @param base its faults are all that may strike, its seed is that of the search, and its options are not drawn
/// @param fixed the other parts of `base` that are not drawn
/// @param pace null: drawn
/// @param disk null: drawn
/// @param around a plan of which all tries are variants; null: none
/// @param requested the entries of `--faults`, each of which has to count in some try
public record Space(
        RunSpec base,
        RunRules rules,
        Set<Part> fixed,
        @Nullable FaultPace pace,
        @Nullable DiskKind disk,
        @Nullable Scenario around,
        Share share,
        List<RequestedFault> requested) {
    private static final Set<Control> OF_LINKS =
            Set.of(
                    Control.CUT,
                    Control.DELAY,
                    Control.DELAY_MESSAGES,
                    Control.LOSE,
                    Control.REORDER);

    public enum Part {
        NODES,
        CLIENTS,
        RATE,
        KEYS,
        TIME,
        TIMEOUT
    }

    public Space {
        fixed = Set.copyOf(fixed);
        requested = List.copyOf(requested);
    }

    /// A search that shares its work with no other.
    public Space(
            RunSpec base,
            RunRules rules,
            Set<Part> fixed,
            @Nullable FaultPace pace,
            @Nullable DiskKind disk,
            @Nullable Scenario around) {
        this(base, rules, fixed, pace, disk, around, Share.ALL, List.of());
    }

    public Space withShare(Share other) {
        return new Space(base, rules, fixed, pace, disk, around, other, requested);
    }

    /// The same search without the faults that restart a node.
    public Space withoutRestarts() {
        List<Fault> others =
                base.faults().stream().filter(fault -> !RestartBudget.restarts(fault)).toList();
        return new Space(base.with(others), rules, fixed, pace, disk, around, share, requested);
    }

    /// The same search, which has to test each entry of this text of `--faults`. A search around a plan
    /// has the faults of that plan.
    public Space requesting(String faults) {
        if (around != null) {
            return this;
        }
        return new Space(
                base,
                rules,
                fixed,
                pace,
                disk,
                around,
                share,
                Goals.entries(
                        faults,
                        entry ->
                                Tolerance.parse(entry, base).stream()
                                        .filter(fault ->
                                                fault == CallFault.PREEMPT
                                                        || faults(base.nodes()).contains(fault))
                                        .toList()));
    }

    /// Returns the rules of its tries. Those of a store enable Java's assertions, but the variants of a plan keep that plan's choice.
    public RunRules rulesOfTries() {
        boolean hasPrograms = base.cluster() != RunSpec.ClusterKind.SIM;
        return around == null && hasPrograms && !isApplication(base)
                ? rules.enablingAssertions()
                : rules;
    }

    /// Returns what a try runs: its drawn plan with the rules of the search, and with an upgrade if the search has an old version.
    ///
    /// @param number counts the tries with drawn faults from 0, and is negative for a survey
    public Scenario completePlan(Candidate drawn, int index, int number) {
        Scenario plan =
                UpgradePlans.of(this)
                        .map(upgrades ->
                                number < 0
                                        ? upgrades.survey(drawn.scenario())
                                        : upgrades.addTo(drawn, number))
                        .orElseGet(drawn::scenario);
        int valueBytes = plan.rules().settings().valueBytes();
        RunRules ofTries = rulesOfTries();
        return Patience.inTry(
                index,
                plan.withRules(valueBytes == 0 ? ofTries : ofTries.withValueBytes(valueBytes)));
    }

    public TestedSystem system() {
        return base.cluster().running(Systems.named(base.system()).orElseThrow());
    }

    /// Whether a system is searched as an application: several services without a leader, or a single node with a load of its own.
    public static boolean isApplication(RunSpec spec) {
        return spec.testsApplication();
    }

    /// Whether the description turns the serial check on, and this search is to make it.
    public boolean checksSerially() {
        return base.finalChecks().serialCheck().isPresent()
                && !rules.judging().ignoredChecks().contains(SerialCheck.NAME)
                && around == null
                && base.upgradeFrom() == null;
    }

    /// The checks that the user has written, and does not ignore.
    public List<String> ownChecks() {
        return base.userChecks().stream()
                .filter(check -> !rules.judging().ignoredChecks().contains(check))
                .filter(check ->
                        base.finalChecks().serial() == null || !check.equals(SerialCheck.NAME))
                .toList();
    }

    /// The faults of a search for which the user names none.
    public static List<Fault> defaultFaults(RunSpec spec) {
        return Stream.concat(
                        Tolerance.faults(spec).stream(),
                        isApplication(spec)
                                ? Tolerance.ofApplications(spec).stream()
                                : Stream.empty())
                .toList();
    }

    /// The usual number first. A system with fixed roles has no other.
    public List<Integer> nodeCounts() {
        TestedSystem system = system();
        if (!Goals.findRoles(base).equals(NodeRoles.EQUAL)) {
            return List.of(base.nodes());
        }
        boolean mayGrow = base.nodes() >= 3 && Explorable.of(system).takesMoreNodes();
        Stream<Integer> others =
                Stream.of(3, 5, 4, 1)
                        .filter(count ->
                                !fixed.contains(Part.NODES)
                                        && (count < base.nodes()
                                                || (mayGrow && count > base.nodes()))
                                        && count <= base.clients()
                                        && system.whyNotNodes(count).isEmpty());
        return Stream.concat(Stream.of(base.nodes()), others).toList();
    }

    /// The faults that mean something with this number of nodes, but for the [upgrade][UpgradePlans] and [preemptions][PreemptionTries].
    public List<Fault> faults(int nodes) {
        return Upgrade.excludedFrom(base.faults()).stream()
                .filter(fault -> fault != CallFault.PREEMPT)
                .filter(fault -> nodes > 1 || !needsOthers(fault))
                .toList();
    }

    public boolean preempts() {
        return around == null && base.faults().contains(CallFault.PREEMPT);
    }

    /// What the cluster could inject but no try may have, as `tolerates` names it: a kind, a variant, or a kind at one service.
    List<String> faultsOff() {
        List<Fault> possible =
                LiveClusters.possible(
                        base.cluster(),
                        system(),
                        Stream.concat(Faults.all().stream(), Faults.ofSearch().stream())
                                .filter(fault -> base.nodes() > 1 || !needsOthers(fault))
                                .filter(fault -> !Tolerance.isRedundant(fault))
                                .toList());
        return possible.stream().flatMap(this::whereOff).distinct().toList();
    }

    private Stream<String> whereOff(Fault fault) {
        List<Fault> ofKind =
                base.faults().stream().filter(on -> on.kind().equals(fault.kind())).toList();
        if (ofKind.isEmpty()) {
            return Stream.of(fault.kind());
        }
        if (!ofKind.stream().allMatch(AtService.class::isInstance)) {
            return ofKind.contains(fault)
                    ? Stream.empty()
                    : Stream.of(fault.kind() + ":" + fault.variant());
        }
        Services services = base.services();
        List<NodeId> hit =
                ofKind.stream()
                        .flatMap(on ->
                                Service.nodesNamed(((AtService) on).service(), services.nodes())
                                        .stream())
                        .toList();
        return services.all().stream()
                .filter(service -> Collections.disjoint(service.nodes(), hit))
                .map(service -> fault.kind() + ":" + service.name());
    }

    private static boolean needsOthers(Fault fault) {
        return !Collections.disjoint(fault.needs(), OF_LINKS) || fault.variant().equals("minority");
    }

    public <T> T either(Part part, T given, T drawn) {
        return fixed.contains(part) ? given : drawn;
    }
}
