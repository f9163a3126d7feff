package dev.ordeal.workloads.plan;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.Premise;
import dev.ordeal.checker.reach.ServiceCase;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.Availability;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Works out which [mistakes of availability][Mistake#OF_SERVICE] the run of a plan lists, and which strikes it must hold for them.
public final class ServicePlanner {
    private static final long DISRUPTION_NANOS_IN_SIMULATION = 20_000_000_000L;
    private static final long DISRUPTION_NANOS_IN_REAL_TIME = 5_000_000_000L;

    private final Scenario scenario;
    private final RunSpec spec;
    private final Disruptions disruptions;
    private final Optional<ServicePromise> promise;

    ServicePlanner(Scenario scenario) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.disruptions = new Disruptions(spec.services().nodes());
        this.promise = Goals.findServicePromise(scenario).filter(ServicePromise::canSpareNode);
    }

    /// Lists a mistake for each promise of the system. There are none if a setting has [turned the check off][ChecksTurnedOff].
    public List<Mistake> listMistakes() {
        int nodes = spec.services().nodes().size();
        Optional<Availability> declared =
                KnownSystems.named(spec.system()).flatMap(system -> system.availability(nodes));
        Availability availability = declared.orElse(Availability.MAJORITY);
        if (spec.testsApplication()
                || availability.quorum() >= nodes
                || (declared.isEmpty() && promise.isEmpty())
                || scenario.checks().stream()
                        .noneMatch(check -> scenario.roleOf(check) == CheckRole.PROGRESS)) {
            return List.of();
        }
        List<Mistake> mistakes = new ArrayList<>(List.of(Mistake.STALLS_WITHOUT_NODE));
        if (availability.coversPartialPartitions()) {
            mistakes.addAll(List.of(Mistake.STALLS_UNDER_ONE_WAY_CUT, Mistake.STALLS_UNDER_BRIDGE));
        }
        if (availability.coversRemovedNodes()) {
            mistakes.add(Mistake.STALLS_BESIDE_REMOVED_NODE);
        }
        return List.copyOf(mistakes);
    }

    /// Returns how long a probe keeps a bridge or a running removed node. The leader may carry on at first, and the trouble begins
    /// only when the nodes that miss it call an election.
    public long computeDisruptionNanos() {
        return spec.cluster().isRealTime()
                ? DISRUPTION_NANOS_IN_REAL_TIME
                : DISRUPTION_NANOS_IN_SIMULATION;
    }

    /// Lists the premises of those mistakes that hold as far as the plan can tell.
    Set<Premise> listPremises(boolean knowsLeader) {
        Set<Premise> premises = EnumSet.noneOf(Premise.class);
        promise.ifPresent(any -> premises.add(Premise.ASKS_ALL_REPLICAS));
        promise.filter(ServicePromise::isDeclared)
                .ifPresent(any -> premises.add(Premise.PROMISES_SERVICE));
        selectFault(Mistake.STALLS_WITHOUT_NODE)
                .ifPresent(any -> premises.add(Premise.TAKES_LEADER_AWAY));
        selectFault(Mistake.STALLS_UNDER_ONE_WAY_CUT)
                .ifPresent(any -> premises.add(Premise.CUTS_ONE_WAY));
        selectFault(Mistake.STALLS_UNDER_BRIDGE)
                .ifPresent(any -> premises.add(Premise.LEAVES_BRIDGE));
        if (scenario.rules().probes().awaitsFailover()) {
            if (!spec.cluster().isRealTime()) {
                premises.add(Premise.KEEPS_DEAF_LEADER_CONNECTED);
            }
            // In a cluster of odd size, the probe also cuts off one node, which must not be the
            // leader.
            int nodes = disruptions.nodes().size();
            boolean doAllVote = promise.filter(it -> it.countVoters() == nodes).isPresent();
            if (nodes > 3 && doAllVote && (knowsLeader || nodes % 2 == 0)) {
                premises.add(Premise.LEAVES_LEADER_IN_MINORITY);
            }
        }
        return premises;
    }

    /// Selects a requested fault that makes each case of a mistake at the leader. One that isolates the leader is preferred, because
    /// the run holds such a strike anyway.
    Optional<Fault> selectFault(Mistake mistake) {
        List<ServiceCase> cases = ServiceCase.listFor(mistake);
        if (cases.isEmpty() || !listMistakes().contains(mistake)) {
            return Optional.empty();
        }
        return promise.map(ServiceFaults::new)
                .flatMap(faults ->
                        Stream.concat(
                                        spec.faults().stream().filter(disruptions::canIsolate),
                                        spec.faults().stream())
                                .filter(fault -> faults.canHitLeader(fault, cases))
                                .findFirst());
    }

    /// Returns the faults of the promise, if the run holds strikes until the other nodes serve. It does not wait for a system that
    /// may have no failover.
    public Optional<ServiceFaults> findProbedFaults() {
        return promise.filter(ServicePromise::isDeclared)
                .filter(any -> !listMistakes().isEmpty())
                .map(ServiceFaults::new);
    }

    /// Lists the fault of each strike that must be held in addition to the isolations: one for each case, or one for each case and
    /// node if the leader is unknown.
    List<Fault> listFaultsToHold(boolean knowsLeader) {
        List<Fault> faults = new ArrayList<>();
        int victims = knowsLeader ? 1 : spec.services().nodes().size();
        for (Mistake mistake :
                findProbedFaults().isPresent() ? listMistakes() : List.<Mistake>of()) {
            selectFault(mistake)
                    .filter(fault -> !disruptions.canIsolate(fault))
                    .ifPresent(fault ->
                            faults.addAll(
                                    Collections.nCopies(
                                            victims * ServiceCase.listFor(mistake).size(), fault)));
        }
        return faults;
    }
}
