package dev.ordeal.search.planning;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checker.linear.Descriptions;
import dev.ordeal.search.experiment.Account;
import dev.ordeal.search.serial.SerialSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// How far a search went. It says nothing about what lies beyond.
///
/// @param activeNanos the virtual time without idle seconds
/// @param faultsOff the faults that it was not allowed to inject
/// @param grid by service and event; empty unless the system is an application
/// @param leftOutEvents the kinds of event that came after too many others of their sort, and are in no cell
/// @param secondsLeft about how long the pending races, retries and first pass would take; 0 if that is unknown
/// @param serial null unless the serial check is on
/// @param state empty for applications
/// @param busiestThread a sentence on the thread that makes its tries expensive; empty if there is none
public record SearchBounds(
        long activeNanos,
        long longestFaultNanos,
        long longestUptimeNanos,
        List<Measurements.Timer> timers,
        List<String> faultsOff,
        List<Cell> grid,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int leftOutEvents,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long secondsLeft,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SerialSummary serial,
        Account account,
        StateSummary state,
        String busiestThread) {
    private static final int MAX_UNREACHED = 4;
    private static final int MAX_TIMERS = 8;

    /// One combination of service, kind of event and fault.
    ///
    /// @param tries those with a verdict in which the fault struck there
    /// @param violations how many of them were violated, by this or another of their faults
    /// @param isUnreached whether episodes were planned for it, and did not reach its event or got no verdict
    public record Cell(
            String service,
            String event,
            String fault,
            int tries,
            int violations,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isOfFirstPass,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isUnreached) {}

    public long untried() {
        return grid.stream().filter(cell -> cell.tries == 0).count();
    }

    public SearchBounds withSecondsLeft(long seconds) {
        return new SearchBounds(
                activeNanos,
                longestFaultNanos,
                longestUptimeNanos,
                timers,
                faultsOff,
                grid,
                leftOutEvents,
                seconds,
                serial,
                account,
                state,
                busiestThread);
    }

    private List<String> ofCombinations() {
        List<String> sentences = new ArrayList<>();
        List<String> unreached =
                grid.stream()
                        .filter(Cell::isOfFirstPass)
                        .filter(Cell::isUnreached)
                        .map(cell -> cell.service + " " + cell.event)
                        .map(String::strip)
                        .distinct()
                        .toList();
        if (!unreached.isEmpty()) {
            sentences.add(
                    "No request reached: " + Descriptions.firstOf(unreached, MAX_UNREACHED, "; "));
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
        if (leftOutEvents > 0) {
            sentences.add(
                    "Left out: %s further kinds of event, because their services have too many of one sort"
                            .formatted(leftOutEvents));
        }
        return sentences;
    }

    /// What the page says beyond the [SummaryRows].
    public List<String> sentences() {
        List<String> sentences = ofCombinations();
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
            sentences.add(
                    "Timers that never fired: " + Descriptions.firstOf(unfired, MAX_TIMERS, ", "));
        }
        return sentences;
    }
}
