package dev.ordeal.search.experiment;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a search inherits from those before it, such as last night's. Its corpus and its journal store these components.
///
/// @param experiments by their ids
/// @param unconfirmed the anomalies that they left open
public record EarlierSearches(
        int count, Map<String, Tested> experiments, List<Sighting> unconfirmed) {
    public static final EarlierSearches NONE = new EarlierSearches(0, Map.of(), List.of());

    /// What they know of one experiment.
    ///
    /// @param lastSearch the number of the last one that attempted it, from 1; 0 if none did
    /// @param passes how often it has passed with today's build and description
    public record Tested(int lastSearch, int passes) {}

    public Tested of(String id) {
        return experiments.getOrDefault(id, new Tested(0, 0));
    }

    /// A pass belongs to one build and description. Only the order of the experiments outlasts a change.
    public EarlierSearches afterChange() {
        Map<String, Tested> pending = new TreeMap<>(experiments);
        pending.replaceAll((id, tested) -> new Tested(tested.lastSearch, 0));
        return new EarlierSearches(count, pending, unconfirmed);
    }

    /// For a search without the serial check, which could never confirm them.
    public EarlierSearches withoutAnomalies() {
        return new EarlierSearches(count, experiments, List.of());
    }

    /// These and one more search.
    public EarlierSearches then(Account search) {
        Map<String, Tested> tested = new TreeMap<>(experiments);
        for (ListedExperiment experiment : search.experiments()) {
            Tested before = of(experiment.id());
            boolean hasPassed = experiment.state() == ListedExperiment.State.PASSED;
            boolean wasAttempted =
                    experiment.runs() + experiment.misses() > 0
                            || (!hasPassed && experiment.state() != ListedExperiment.State.PENDING);
            tested.put(
                    experiment.id(),
                    new Tested(
                            wasAttempted ? count + 1 : before.lastSearch,
                            hasPassed ? before.passes + experiment.runs() : 0));
        }
        return new EarlierSearches(
                count + 1,
                tested,
                search.sightings().stream()
                        .filter(Sighting::awaitsConfirmation)
                        .map(open -> open.afterAttempts(0))
                        .toList());
    }
}
