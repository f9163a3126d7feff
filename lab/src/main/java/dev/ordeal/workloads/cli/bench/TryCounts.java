package dev.ordeal.workloads.cli.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// How many tries `explore` needed for each bug, with the seeds from 1 on.
///
/// @param tries by `PROGRAM/BUG`; a search that found nothing counts as `maxTries + 1`
record TryCounts(int seeds, int maxTries, Map<String, List<Integer>> tries) {
    /// Any change of the search or the engine gives a seed other tries, so single counts vary a lot.
    private static final double MAX_RATIO = 2;

    /// The geometric mean of the ratios to the counts of a baseline.
    double ratioTo(TryCounts baseline) {
        return Math.exp(
                tries.keySet().stream()
                        .filter(bug -> !isCorrect(bug))
                        .mapToDouble(bug -> meanLog(bug) - baseline.meanLog(bug))
                        .average()
                        .orElse(0));
    }

    /// What has become worse than chance explains.
    List<String> lossesSince(TryCounts baseline) {
        List<String> losses = new ArrayList<>();
        for (String bug : tries.keySet()) {
            if (finds(bug) == 0 && baseline.finds(bug) == baseline.seeds) {
                losses.add(bug + " was found with every seed, and now with none");
            }
        }
        if (ratioTo(baseline) > MAX_RATIO) {
            losses.add("the search needs more than twice as many tries");
        }
        return losses;
    }

    List<String> falseAlarms() {
        return tries.keySet().stream()
                .filter(bug -> isCorrect(bug) && finds(bug) > 0)
                .map(bug -> bug + " is correct, but was reported as violated")
                .toList();
    }

    String inWords(String bug) {
        return of(bug).stream()
                .map(count -> count > maxTries ? ">" + maxTries : count.toString())
                .collect(Collectors.joining(" "));
    }

    private static boolean isCorrect(String bug) {
        return bug.endsWith("/" + BenchmarkProgram.NONE);
    }

    private long finds(String bug) {
        return of(bug).stream().filter(count -> count <= maxTries).count();
    }

    private double meanLog(String bug) {
        return of(bug).stream().mapToDouble(Math::log).average().orElse(0);
    }

    private List<Integer> of(String bug) {
        return tries.getOrDefault(bug, List.of());
    }
}
