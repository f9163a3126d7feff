package dev.ordeal.cli.results;

import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.files.RunSummary.Measured;
import dev.ordeal.results.site.Run;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Adds up the strikes of runs. Runs without figures do not count: they failed.
///
/// @param effective by their kind, the strikes that took effect; with a zero for a kind that was asked for in vain
/// @param forProbes by their kind, those of them that Ordeal added for its probes
/// @param counted by the entry of `--faults`, such as `kill:leader`, the strikes that the system felt and the clients observed
public record FaultTotals(
        Map<String, Long> effective, Map<String, Long> forProbes, Map<String, Long> counted) {
    public FaultTotals {
        effective = Collections.unmodifiableMap(new TreeMap<>(effective));
        forProbes = Collections.unmodifiableMap(new TreeMap<>(forProbes));
        counted = Collections.unmodifiableMap(new TreeMap<>(counted));
    }

    public static FaultTotals of(List<Run> runs) {
        return runs.stream()
                .map(run -> of(run.summary()))
                .reduce(new FaultTotals(Map.of(), Map.of(), Map.of()), FaultTotals::plus);
    }

    public static FaultTotals of(RunSummary summary) {
        Measured figures = summary.figures();
        if (figures == null) {
            return of(List.of());
        }
        Map<String, Long> requested =
                summary.faults().stream()
                        .collect(
                                Collectors.toMap(
                                        kind -> kind,
                                        kind -> figures.effective().getOrDefault(kind, 0L)));
        Map<String, Long> effective = new TreeMap<>(requested);
        effective.putAll(figures.effective());
        return new FaultTotals(
                effective,
                figures.forProbes(),
                figures.counted().isEmpty() ? requested : figures.counted());
    }

    private FaultTotals plus(FaultTotals other) {
        return new FaultTotals(
                add(effective, other.effective),
                add(forProbes, other.forProbes),
                add(counted, other.counted));
    }

    private static Map<String, Long> add(Map<String, Long> some, Map<String, Long> others) {
        Map<String, Long> sums = new TreeMap<>(some);
        others.forEach((name, count) -> sums.merge(name, count, Long::sum));
        return sums;
    }

    /// `faults that never took effect while clients were active: clock, pause`; empty if each entry has one.
    public String missing() {
        String entries =
                counted.entrySet().stream()
                        .filter(each -> each.getValue() == 0)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", "));
        return entries.isEmpty()
                ? ""
                : "faults that never took effect while clients were active: " + entries;
    }

    /// `kill 3, membership 1 (1 extra), partition 0`.
    @Override
    public String toString() {
        return effective.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue() + describeProbes(each.getKey()))
                .collect(Collectors.joining(", "));
    }

    private String describeProbes(String kind) {
        return forProbes.containsKey(kind) ? " (%s extra)".formatted(forProbes.get(kind)) : "";
    }
}
