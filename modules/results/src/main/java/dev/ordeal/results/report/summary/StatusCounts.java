package dev.ordeal.results.report.summary;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.checker.events.HttpOutcomes;
import dev.ordeal.checker.events.HttpOutcomes.HttpOutcome;
import dev.ordeal.checker.events.HttpOutcomes.Period;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.history.Responses;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How often each kind of operation got each status, in one run or in all tries of a search.
///
/// @param counts by the operation, the period, and a label such as `201` or `500 at step 2`
public record StatusCounts(Map<String, Map<Period, Map<String, Integer>>> counts)
        implements Serializable {
    public static final StatusCounts NONE = new StatusCounts(Map.of());

    public static final String HEADING = "How the application answered";

    public static StatusCounts of(History history) {
        StatusCounts sum = new StatusCounts(new TreeMap<>());
        HttpOutcomes.in(history)
                .forEach(each ->
                        sum.add(history.f(each.operation()), each.period(), label(each), 1));
        return sum;
    }

    public StatusCounts plus(StatusCounts other) {
        StatusCounts sum = new StatusCounts(new TreeMap<>());
        for (StatusCounts part : List.of(this, other)) {
            part.counts.forEach((operation, byPeriod) ->
                    byPeriod.forEach((period, byLabel) ->
                            byLabel.forEach(
                                    (label, count) -> sum.add(operation, period, label, count))));
        }
        return sum;
    }

    private void add(String operation, Period period, String label, int count) {
        counts.computeIfAbsent(operation, first -> new TreeMap<>())
                .computeIfAbsent(period, first -> new TreeMap<>())
                .merge(label, count, Integer::sum);
    }

    private static String label(HttpOutcome outcome) {
        if (!outcome.isError()) {
            return Integer.toString(outcome.status());
        }
        return (outcome.status() == 0
                        ? "no response"
                        : outcome.status() + (outcome.status() < 400 ? " (unexpected)" : ""))
                + switch (outcome.step()) {
                    case -1 -> "";
                    case Responses.LOGIN -> " at login";
                    default -> " at step " + outcome.step();
                };
    }

    /// The headings, and a row for each operation; empty without HTTP operations. A period that had no operation has no column.
    @JsonProperty(access = JsonProperty.Access.READ_ONLY)
    public List<List<String>> table() {
        if (counts.isEmpty()) {
            return List.of();
        }
        List<Period> periods =
                Stream.of(Period.values())
                        .filter(period ->
                                counts.values().stream()
                                        .anyMatch(byPeriod -> byPeriod.containsKey(period)))
                        .toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(
                Stream.concat(Stream.of("operation"), periods.stream().map(StatusCounts::heading))
                        .toList());
        counts.forEach((operation, byPeriod) ->
                rows.add(
                        Stream.concat(
                                        Stream.of(operation),
                                        periods.stream()
                                                .map(period ->
                                                        cell(
                                                                byPeriod.getOrDefault(
                                                                        period, Map.of()))))
                                .toList()));
        return Collections.unmodifiableList(rows);
    }

    private static String heading(Period period) {
        return switch (period) {
            case WITHOUT_FAULT -> "without any fault";
            case DURING_FAULT -> "during faults";
            case AFTER_FAULT -> "after faults";
        };
    }

    private static String cell(Map<String, Integer> byLabel) {
        return byLabel.isEmpty()
                ? "-"
                : byLabel.entrySet().stream()
                        .map(count -> count.getValue() + " × " + count.getKey())
                        .collect(Collectors.joining(", "));
    }

    /// For the terminal. A cell can be long, so each has a line.
    public List<String> lines() {
        List<List<String>> table = table();
        int width = counts.keySet().stream().mapToInt(String::length).max().orElse(0);
        List<String> lines = new ArrayList<>();
        for (List<String> row : table.stream().skip(1).toList()) {
            String name = row.getFirst();
            for (int column = 1; column < row.size(); column++) {
                if (!row.get(column).equals("-")) {
                    lines.add(
                            Printable.line(
                                    "  %s%s  %-17s  %s"
                                            .formatted(
                                                    name,
                                                    " ".repeat(width - name.length()),
                                                    table.getFirst().get(column),
                                                    row.get(column))));
                    name = "";
                }
            }
        }
        return lines;
    }
}
