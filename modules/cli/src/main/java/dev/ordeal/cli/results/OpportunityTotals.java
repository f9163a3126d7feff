package dev.ordeal.cli.results;

import dev.ordeal.checker.reach.Mistake;
import dev.ordeal.results.report.files.RunSummary.Measured;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Adds up the opportunities of several runs, which need one for each mistake only together.
public final class OpportunityTotals {
    private OpportunityTotals() {}

    /// Returns the ids of the mistakes that some of these runs were meant to test, and none had an opportunity for.
    public static List<String> findUntested(List<Measured> runs) {
        Map<String, Long> totals = new TreeMap<>();
        runs.forEach(run ->
                run.opportunities().forEach((id, count) -> totals.merge(id, count, Long::sum)));
        totals.values().removeIf(total -> total > 0);
        return List.copyOf(totals.keySet());
    }

    /// Says that no run has tested the mistakes with these ids; empty if there are none.
    public static String describe(Collection<String> untested) {
        return untested.isEmpty()
                ? ""
                : untested.stream()
                        .map(id -> Mistake.withId(id).map(Mistake::words).orElse(id))
                        .collect(Collectors.joining(", or ", "no run has tested whether ", ""));
    }
}
