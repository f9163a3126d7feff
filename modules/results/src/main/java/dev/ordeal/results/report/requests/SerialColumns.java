package dev.ordeal.results.report.requests;

import dev.ordeal.applicationchecks.serial.Anomaly;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import dev.ordeal.results.report.words.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A violation of the serial check as a table: both serial results and what happened, with only the fields that differ.
///
/// @param caption names the pair and its fault
/// @param rows each begins with its field
/// @param advice how to tolerate it
public record SerialColumns(
        String caption, List<String> heads, List<List<String>> rows, String advice) {
    public static final String HEADING = "Compared with serial requests";

    private static final int MAX_ROWS = 40;
    private static final int MAX_TEXT_CELL = 48;

    public static List<SerialColumns> allOf(Judgement judgement) {
        return Anomaly.allIn(judgement).stream().map(SerialColumns::of).toList();
    }

    public static Optional<?> page(Judgement judgement) {
        return Optional.of(allOf(judgement)).filter(tables -> !tables.isEmpty());
    }

    private static SerialColumns of(Anomaly anomaly) {
        int more = anomaly.rows().size() - MAX_ROWS;
        return new SerialColumns(
                "%s%s; seen on %s%s"
                        .formatted(
                                anomaly.pairWithVariant(),
                                anomaly.fault().isEmpty() ? "" : ", with " + anomaly.fault(),
                                Plural.of(anomaly.keys().size(), "key"),
                                more > 0
                                        ? "; verdict.json has " + Plural.of(more, "more field")
                                        : ""),
                prepend("", anomaly.headings()),
                anomaly.rows().stream()
                        .limit(MAX_ROWS)
                        .map(row -> prepend(row.field(), row.cells()))
                        .toList(),
                (anomaly.kind() == Anomaly.Kind.LOST_DATA
                                ? "To tolerate it, add:  "
                                : "To tolerate it, add under serial:  ")
                        + anomaly.acceptingLine());
    }

    private static List<String> prepend(String first, List<String> cells) {
        return Stream.concat(Stream.of(first), cells.stream()).toList();
    }

    /// For a terminal, with at most so many fields.
    public List<String> lines(int maxRows) {
        List<List<String>> table = new ArrayList<>(List.of(heads));
        for (List<String> row : Lists.first(rows, maxRows)) {
            table.add(
                    prepend(
                            row.getFirst(),
                            row.stream()
                                    .skip(1)
                                    .map(cell -> Descriptions.cut(cell, MAX_TEXT_CELL))
                                    .toList()));
        }
        List<String> lines = new ArrayList<>(List.of("  " + caption));
        lines.addAll(TextTable.align("    ", table));
        if (rows.size() > maxRows) {
            lines.add("    and " + Plural.of(rows.size() - maxRows, "more field"));
        }
        lines.add("  " + advice);
        return lines;
    }
}
