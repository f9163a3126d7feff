package dev.ordeal.workloads.plan;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Upgrade;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Availability;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Derives the [Goal] of a run from its plan.
public final class Goals {
    private static final int MIN_REPLICAS = 3;

    private Goals() {}

    /// The same plan, in whose run each of these entries has to count. A run with an upgrade is not
    /// extended for that, because the added strikes would miss the upgrade. So it has no optional strikes either.
    ///
    /// @param faults the text of `--faults` from which the plan was drawn
    public static Scenario requesting(String faults, Scenario scenario) {
        RunSpec spec = scenario.spec();
        List<Fault> others = Upgrade.excludedFrom(spec.faults());
        if (others.isEmpty()) {
            return scenario;
        }
        List<RequestedFault> entries =
                new ArrayList<>(
                        entries(
                                faults,
                                entry ->
                                        Faults.parse(entry, fault -> true, spec.services(), others)
                                                .stream()
                                                .filter(others::contains)
                                                .toList()));
        requested(Upgrade.KIND, Upgrade.among(spec.faults())).ifPresent(entries::add);
        FaultRequests requests =
                spec.upgradeFrom() == null
                        ? new FaultRequests(
                                entries, /* mayAddStrikes= */ true, spec.time().toNanos())
                        : new FaultRequests(entries, /* mayAddStrikes= */ false);
        return scenario.with(scenario.plan().requesting(requests));
    }

    /// The entries of a text of `--faults`, without those that stand for no fault.
    public static List<RequestedFault> entries(
            String faults, Function<String, List<Fault>> variants) {
        return Stream.of(faults.split(",", -1))
                .map(String::strip)
                .distinct()
                .flatMap(entry -> requested(entry, variants.apply(entry)).stream())
                .toList();
    }

    public static Optional<RequestedFault> requested(String entry, List<Fault> variants) {
        return variants.stream()
                .findFirst()
                .map(first ->
                        new RequestedFault(
                                entry,
                                first.kind(),
                                variants.stream().map(Fault::variant).toList(),
                                variants.stream().allMatch(Fault::aimsAtTheLeader)));
    }

    /// Returns what a run of this plan has to reach.
    public static Goal of(Scenario scenario) {
        long longTimeout = scenario.timing() == null ? 0 : scenario.timing().loadTimeoutNanos();
        List<RequestedFault> entries = scenario.plan().requests().entries();
        Workload workload = scenario.spec().workload();
        return new Goal(
                entries,
                answers(scenario),
                Math.max(longTimeout, scenario.spec().operationTimeout().toNanos()),
                !entries.isEmpty() && !workload.finalReads(workload.key(1)).isEmpty(),
                new ProbePlanner(scenario).toProbing(),
                findServicePromise(scenario).orElse(null));
    }

    /// Finds when the system of a plan must serve during faults. It need not if its nodes have different roles, or if the
    /// simulated network or disks are bad throughout the load.
    public static Optional<ServicePromise> findServicePromise(Scenario scenario) {
        RunSpec spec = scenario.spec();
        List<NodeId> nodes = spec.services().nodes();
        boolean isSimulated = spec.cluster() == RunSpec.ClusterKind.SIM;
        if (!hasReplicas(spec) || !hasEvenLoad(scenario) || (isSimulated && !isCalm(scenario))) {
            return Optional.empty();
        }
        Optional<Availability> declared =
                KnownSystems.named(spec.system())
                        .flatMap(system -> system.availability(nodes.size()));
        Availability availability = declared.orElse(Availability.MAJORITY);
        NodeRoles roles = findRoles(spec);
        int voters = roles.selectVoters(nodes).size();
        return Optional.of(
                        new ServicePromise(
                                listNames(nodes),
                                Math.max(availability.quorum(), voters / 2 + 1),
                                availability.coversPartialPartitions(),
                                availability.coversRemovedNodes(),
                                declared.isPresent(),
                                /* hasDirectClients= */ SimulatedSystems.named(spec.system())
                                        .isPresent(),
                                listNames(roles.learners()),
                                listNames(roles.neverElected())))
                .filter(promise -> promise.quorum() <= voters);
    }

    /// Finds the nodes of a run that never vote, or never lead.
    public static NodeRoles findRoles(RunSpec spec) {
        return KnownSystems.named(spec.system())
                .map(system -> NodeRoles.of(system, spec.services().nodes()))
                .orElse(NodeRoles.EQUAL);
    }

    private static List<String> listNames(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::name).toList();
    }

    /// Whether the nodes are equals, all take clients, and are enough to spare one.
    static boolean hasReplicas(RunSpec spec) {
        int nodes = spec.services().nodes().size();
        return nodes >= MIN_REPLICAS
                && spec.services().clientNodes().size() == nodes
                && !spec.testsApplication();
    }

    private static boolean isCalm(Scenario scenario) {
        Conditions conditions = scenario.conditions();
        return conditions.equals(conditions.calmed()) && scenario.deliveries().isEmpty();
    }

    /// Whether the clients ask all nodes throughout the load.
    private static boolean hasEvenLoad(Scenario scenario) {
        return !sendsOwnRequests(scenario)
                && scenario.spec().upgradeFrom() == null
                && !scenario.isApplicationTry()
                && !scenario.spec().workload().name().equals(OwnLoad.TESTS);
    }

    private static boolean sendsOwnRequests(Scenario scenario) {
        return !scenario.plan().episodes().isEmpty() || scenario.onlyComparesVersions();
    }

    private static Goal.Answers answers(Scenario scenario) {
        RunSpec spec = scenario.spec();
        if (sendsOwnRequests(scenario)) {
            return Goal.Answers.TO_OWN_REQUESTS;
        }
        if (!hasEvenLoad(scenario) || CheckRole.areOnlyOfProgress(scenario.checks())) {
            return Goal.Answers.WHILE_HEALTHY;
        }
        return spec.workload().own().isPresent()
                ? Goal.Answers.EACH_OPERATION
                : Goal.Answers.READS_AND_WRITES;
    }
}
