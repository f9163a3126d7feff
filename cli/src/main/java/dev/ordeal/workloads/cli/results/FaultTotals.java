package dev.ordeal.workloads.cli.results;

import dev.ordeal.results.report.RunSummary;
import dev.ordeal.results.report.RunSummary.Measured;
import dev.ordeal.results.site.Run;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// How many strikes of each entry of `--faults` counted, over all runs. Runs without figures do not count: they failed.
///
/// @param effective by the entry, such as `kill:leader`; for older records, the effective strikes by their kind
public record FaultTotals(Map<String, Long> effective) {
    public FaultTotals {
        effective = Collections.unmodifiableMap(new TreeMap<>(effective));
    }

    public static FaultTotals of(List<Run> runs) {
        Map<String, Long> effective = new TreeMap<>();
        for (Run run : runs) {
            RunSummary summary = run.summary();
            Measured figures = summary.figures();
            if (figures != null && !figures.counted().isEmpty()) {
                figures.counted()
                        .forEach((entry, times) -> effective.merge(entry, times, Long::sum));
            } else if (figures != null) {
                summary.faults()
                        .forEach(kind -> {
                            long times = figures.effective().getOrDefault(kind, 0L);
                            effective.merge(kind, times, Long::sum);
                        });
            }
        }
        return new FaultTotals(effective);
    }

    /// `faults that never took effect: clock, pause`; empty if each kind took effect.
    public String missing() {
        String kinds =
                effective.entrySet().stream()
                        .filter(each -> each.getValue() == 0)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", "));
        return kinds.isEmpty() ? "" : "faults that never took effect: " + kinds;
    }

    /// `kill 3, partition 0`.
    @Override
    public String toString() {
        return effective.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }
}
