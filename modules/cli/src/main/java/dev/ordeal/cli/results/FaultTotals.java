package dev.ordeal.cli.results;

import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.files.RunSummary.Measured;
import dev.ordeal.results.site.Run;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// How many strikes of each entry of `--faults` counted, over all runs. Runs without figures do not count: they failed.
///
/// @param effective by the entry, such as `kill:leader`; for a run without such entries, the effective strikes by their kind
public record FaultTotals(Map<String, Long> effective) {
    public FaultTotals {
        effective = Collections.unmodifiableMap(new TreeMap<>(effective));
    }

    public static FaultTotals of(List<Run> runs) {
        Map<String, Long> effective = new TreeMap<>();
        for (Run run : runs) {
            of(run.summary()).forEach((entry, times) -> effective.merge(entry, times, Long::sum));
        }
        return new FaultTotals(effective);
    }

    /// The numbers of one run, including the zeros.
    public static Map<String, Long> of(RunSummary summary) {
        Measured figures = summary.figures();
        if (figures == null) {
            return Map.of();
        }
        return figures.counted().isEmpty()
                ? summary.faults().stream()
                        .collect(
                                Collectors.toMap(
                                        kind -> kind,
                                        kind -> figures.effective().getOrDefault(kind, 0L)))
                : figures.counted();
    }

    /// `faults without a strike that counts: clock, pause`; empty if each entry has one.
    public String missing() {
        String kinds =
                effective.entrySet().stream()
                        .filter(each -> each.getValue() == 0)
                        .map(Map.Entry::getKey)
                        .collect(Collectors.joining(", "));
        return kinds.isEmpty() ? "" : "faults without a strike that counts: " + kinds;
    }

    /// `kill 3, partition 0`.
    @Override
    public String toString() {
        return effective.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .collect(Collectors.joining(", "));
    }
}
