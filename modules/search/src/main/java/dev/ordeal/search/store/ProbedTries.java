package dev.ordeal.search.store;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.checker.reach.RequestedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.planning.Observation;
import dev.ordeal.search.planning.Space;
import dev.ordeal.search.planning.Swarm;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.FaultRequests;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.ProbePlanner;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// Plans the tries of a search that are ordinary runs with probes, so that a search of a replicated system finds each [Mistake] that
/// `ordeal run` would. One comes before the tries with drawn faults, and another in each later generation while a required mistake has had
/// no opportunity.
final class ProbedTries {
    private static final int MAX_TRIES = 4;

    private final Swarm swarm;
    private int tries;
    private int lastGeneration = -1;

    /// The ids of the mistakes that a probed try has tested.
    private final Set<String> tested = new HashSet<>();

    /// The ids of the mistakes for which a probed try has shown that this system has no opportunity.
    private final Set<String> waived = new HashSet<>();

    ProbedTries(Swarm swarm) {
        this.swarm = swarm;
    }

    /// Claims the next try as a probed one if that is still needed, and returns whether it did. Only the first call of a generation can.
    ///
    /// @param generation the index of its first try
    boolean takeTurn(int generation, Space space, int nodes) {
        boolean isFirst = generation != lastGeneration;
        lastGeneration = generation;
        boolean isNeeded =
                isFirst
                        && tries < MAX_TRIES
                        && !listRequired(space, nodes).stream()
                                .map(Mistake::id)
                                .allMatch(tested::contains);
        if (isNeeded) {
            tries++;
        }
        return isNeeded;
    }

    /// Plans a short load, with only the strikes that its probes need.
    Scenario plan(int index, Space space, int nodes) {
        Scenario calm =
                swarm.planPlainRun(nodes, Rng.of(space.base().seed(), index).seed())
                        .withRules(space.rulesOfTries());
        Scenario probed =
                new ProbePlanner(calm.with(calm.spec().with(space.faults(nodes)), calm.plan()))
                        .addProbes(
                                Objects.requireNonNullElse(space.pace(), FaultPace.USUAL),
                                space.fixed().contains(Space.Part.KEYS));
        List<Fault> faults = probed.strikes().stream().map(Strike::fault).distinct().toList();
        List<RequestedFault> entries =
                faults.stream()
                        .flatMap(fault -> Goals.requested(fault.text(), List.of(fault)).stream())
                        .toList();
        return probed.with(
                probed.spec().with(faults),
                probed.plan().requesting(new FaultRequests(entries, /* mayAddStrikes= */ false)));
    }

    /// Takes the result of any try. One without a verdict may have left its opportunities unchecked.
    void learn(Observation seen) {
        if (seen.result() != ExitCode.UNDECIDED) {
            tested.addAll(Objects.requireNonNullElse(seen.measurements().counted(), List.of()));
            waived.addAll(seen.measurements().waivedMistakes());
        }
    }

    /// Lists the mistakes without whose opportunity the search is not valid. A search around a finding only looks for that one.
    List<Mistake> listRequired(Space space, int nodes) {
        if (space.around() != null) {
            return List.of();
        }
        return new ProbePlanner(plan(0, space, nodes))
                .listPlannedMistakes().stream()
                        .filter(mistake -> !waived.contains(mistake.id()))
                        .toList();
    }
}
