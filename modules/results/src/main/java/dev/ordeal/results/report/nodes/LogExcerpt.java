package dev.ordeal.results.report.nodes;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.TextTable;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// The log lines, node events and messages that led to a violation, in the order of time, between its operations and
/// faults. [ExcerptChoice] selects them.
public record LogExcerpt(List<Row> rows) {
    public static final String HEADING = "Log lines and messages before it";

    private static final int MAX_BRIEF_TEXT = 200;

    enum Kind {
        /// A line from which a fact of the evidence was taken.
        MATCHED,
        LINE,
        MESSAGE,
        /// An operation or a fault.
        MARK
    }

    /// @param source a node, or the link of a message; empty for a mark
    /// @param rank the lower, the more it tells
    record Row(String time, Kind kind, String source, String text, @JsonIgnore int rank) {}

    public List<String> lines() {
        return aligned(rows, Integer.MAX_VALUE);
    }

    /// The most telling rows. The first screen has the operations and faults already.
    public List<String> briefLines(int count) {
        return aligned(
                IntStream.range(0, rows.size())
                        .boxed()
                        .filter(place -> rows.get(place).kind != Kind.MARK)
                        .sorted(
                                Comparator.comparingInt((Integer place) -> rows.get(place).rank)
                                        .thenComparing(Comparator.reverseOrder()))
                        .limit(count)
                        .sorted()
                        .map(rows::get)
                        .toList(),
                MAX_BRIEF_TEXT);
    }

    private static List<String> aligned(List<Row> rows, int maxText) {
        return TextTable.align(
                "  ",
                rows.stream()
                        .map(row ->
                                List.of(
                                        row.time,
                                        row.source,
                                        sign(row.kind) + Descriptions.cut(row.text, maxText)))
                        .toList());
    }

    private static String sign(Kind kind) {
        return switch (kind) {
            case MATCHED -> "> ";
            case LINE, MESSAGE -> "| ";
            case MARK -> "── ";
        };
    }
}
