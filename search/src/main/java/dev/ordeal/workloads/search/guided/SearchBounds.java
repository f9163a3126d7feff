package dev.ordeal.workloads.search.guided;

import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.workloads.search.application.Measurements;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// How far a search went. It says nothing about what lies beyond.
///
/// @param activeNanos the virtual time without idle seconds
/// @param faultsOff the faults that it was not allowed to inject
/// @param grid by service, event and severity of the fault; empty unless the system is an application
public record SearchBounds(
        long activeNanos,
        long longestFaultNanos,
        long longestUptimeNanos,
        List<Measurements.Timer> timers,
        List<String> faultsOff,
        List<Cell> grid) {
    private static final int MAX_TIMERS = 8;

    /// One combination of service, kind of event and fault.
    ///
    /// @param tries those with a verdict in which the fault struck there
    /// @param violations how many of them were violated, by this or another of their faults
    public record Cell(String service, String event, String fault, int tries, int violations) {}

    public long untried() {
        return grid.stream().filter(cell -> cell.tries == 0).count();
    }

    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        if (!grid.isEmpty()) {
            sentences.add(
                    "Combinations of service, event and fault: %s of %s tried"
                            .formatted(grid.size() - untried(), grid.size()));
        }
        if (untried() > 0) {
            Map<String, Long> byFault =
                    grid.stream()
                            .filter(cell -> cell.tries == 0)
                            .collect(
                                    Collectors.groupingBy(
                                            Cell::fault, TreeMap::new, Collectors.counting()));
            sentences.add(
                    "Not tried: "
                            + byFault.entrySet().stream()
                                    .map(fault ->
                                            "%s (%s)".formatted(fault.getKey(), fault.getValue()))
                                    .collect(Collectors.joining(", ")));
        }
        if (longestUptimeNanos > 0) {
            sentences.add(
                    "Longest fault: %s; longest uptime of a node: %s"
                            .formatted(
                                    longestFaultNanos == 0
                                            ? "none"
                                            : Descriptions.length(longestFaultNanos),
                                    Descriptions.length(longestUptimeNanos)));
        }
        List<String> unfired =
                timers.stream()
                        .filter(timer -> !timer.fired())
                        .sorted(Comparator.comparingLong(Measurements.Timer::nanos).reversed())
                        .map(timer ->
                                Descriptions.length(timer.nanos())
                                        + (timer.service().isEmpty()
                                                ? ""
                                                : " in " + timer.service()))
                        .toList();
        if (!unfired.isEmpty()) {
            int more = unfired.size() - MAX_TIMERS;
            sentences.add(
                    "Timers that never fired: "
                            + unfired.stream().limit(MAX_TIMERS).collect(Collectors.joining(", "))
                            + (more > 0 ? ", and " + more + " more" : ""));
        }
        if (!faultsOff.isEmpty()) {
            sentences.add("Faults that were off: " + String.join(", ", faultsOff));
        }
        return sentences;
    }
}
