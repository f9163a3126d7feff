package dev.ordeal.cli.night;

import dev.ordeal.results.night.Sightings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The seeds of a campaign in one night. The second run and every third after it repeat a seed that has failed, as long as there are any.
/// So at least half of the runs are fresh, wherever the budget ends.
///
/// @param beginsWithFailed swaps the first two runs, so that nights with room for only one take turns
record SeedOrder(List<Long> failed, long firstFresh, boolean beginsWithFailed) {
    private static final int PERIOD = 3;

    SeedOrder {
        failed = List.copyOf(failed);
    }

    /// Takes the latest seed of each bug, unless the seed of an earlier bug has shown it too.
    ///
    /// @param lastSkipped the commands that the last night had no time for
    static SeedOrder of(List<Sightings> bugs, long firstFresh, List<String> lastSkipped) {
        List<Long> failed = new ArrayList<>();
        for (Sightings bug : bugs) {
            if (!bug.seeds().isEmpty() && Collections.disjoint(failed, bug.seeds())) {
                failed.add(bug.seeds().getLast());
            }
        }
        boolean wasSkipped =
                failed.stream()
                        .anyMatch(seed ->
                                lastSkipped.stream()
                                        .anyMatch(command -> command.endsWith("--seed " + seed)));
        return new SeedOrder(failed, firstFresh, wasSkipped);
    }

    long at(long index) {
        long place = beginsWithFailed && index < 2 ? 1 - index : index;
        int repeatedBefore = (int) Math.min(failed.size(), (place + 1) / PERIOD);
        return place % PERIOD == 1 && repeatedBefore < failed.size()
                ? failed.get(repeatedBefore)
                : firstFresh + place - repeatedBefore;
    }
}
