package dev.ordeal.search.triage;

import dev.ordeal.checker.history.History;
import dev.ordeal.workloads.plan.Scenario;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Stream;

/// The parts of a violated plan that its evidence points to. Shrinking tries them first, so the whole plan need not run again.
///
/// @param episodes the places of [episodes][SuspectEpisodes], each of which may show the bug alone
/// @param subsets of [its strikes][SuspectStrikes], the likeliest first
public record Suspects(List<Integer> episodes, List<StrikeSubset> subsets) implements Serializable {
    public static final Suspects NONE = new Suspects(List.of(), List.of());

    /// The load before the first strike in each attempt of a subset. The attempts differ in the state of the nodes and in the luck of
    /// their elections. The last one keeps all of the load.
    private static final List<Long> LEADS_NANOS =
            List.of(2_000_000_000L, 4_000_000_000L, Long.MAX_VALUE);

    public Suspects {
        episodes = List.copyOf(episodes);
        subsets = List.copyOf(subsets);
    }

    /// Finds the suspects of a violation in the history of the run that has shown it.
    public static Suspects of(Violation violation, History history) {
        return new Suspects(
                SuspectEpisodes.of(violation, history),
                SuspectStrikes.listSubsets(violation, history));
    }

    /// Returns the smaller plans in the order in which to try them.
    List<Scenario> listPlans(Scenario plan) {
        Stream.Builder<Scenario> plans = Stream.builder();
        SuspectEpisodes.alone(plan, episodes).forEach(plans);
        // A likely subset gets its second attempt before an unlikely one gets its first.
        for (int step = 0; step < subsets.size() + LEADS_NANOS.size(); step++) {
            for (int subset = 0; subset <= step && subset < subsets.size(); subset++) {
                int attempt = step - subset;
                if (attempt < LEADS_NANOS.size()) {
                    plans.add(subsets.get(subset).applyTo(plan, LEADS_NANOS.get(attempt)));
                }
            }
        }
        return plans.build().distinct().toList();
    }
}
