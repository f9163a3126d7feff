package dev.ordeal.benchmarks.cli;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// How many tries `explore` needed for each bug, with the seeds from 1 on.
///
/// @param tries by `PROGRAM/BUG`; a search that found nothing counts as its limit plus 1
/// @param lowerLimits for the programs in which nothing is found, and which would take most of the time
/// @param syscalls of the same searches. Tries differ in size, so these are compared if the baseline has them
record TryCounts(
        int seeds,
        int maxTries,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, Integer> lowerLimits,
        Map<String, List<Integer>> tries,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, List<Long>> syscalls) {
    /// Any change of the search or the engine gives a seed other tries, so single counts vary a lot.
    private static final double MAX_RATIO = 2;

    int limit(String bug) {
        return lowerLimits.getOrDefault(bug, maxTries);
    }

    /// The geometric mean of the ratios to the counts of a baseline.
    double ratioTo(TryCounts baseline) {
        return Math.exp(
                tries.keySet().stream()
                        .filter(bug -> !isCorrect(bug))
                        .mapToDouble(bug ->
                                baseline.syscalls.containsKey(bug)
                                        ? meanLog(syscalls, bug) - meanLog(baseline.syscalls, bug)
                                        : meanLog(tries, bug) - meanLog(baseline.tries, bug))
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
            losses.add("the search needs more than twice as much work");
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
                .map(count -> count > limit(bug) ? ">" + limit(bug) : count.toString())
                .collect(Collectors.joining(" "));
    }

    private static boolean isCorrect(String bug) {
        return bug.endsWith("/" + BenchmarkProgram.NONE);
    }

    private long finds(String bug) {
        return of(bug).stream().filter(count -> count <= limit(bug)).count();
    }

    private static <N extends Number> double meanLog(Map<String, List<N>> counts, String bug) {
        return counts.getOrDefault(bug, List.of()).stream()
                .mapToDouble(count -> Math.log(count.doubleValue()))
                .average()
                .orElse(0);
    }

    private List<Integer> of(String bug) {
        return tries.getOrDefault(bug, List.of());
    }
}
