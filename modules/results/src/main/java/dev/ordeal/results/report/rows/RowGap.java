package dev.ordeal.results.report.rows;

import dev.ordeal.results.report.rows.TimelineRows.Row;
import dev.ordeal.results.report.rows.TimelineRows.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// A time for which the list of a page lacks rows of one kind. The list shows it, so that a log does not seem to end there.
///
/// @param node empty if it concerns all nodes
/// @param text says what is missing, and where to find it
record RowGap(String kind, String node, long from, long to, String text) {
    static RowGap of(Source source, String node, long fromNanos, long toNanos) {
        String file = node.isEmpty() ? source.file() : source.file().replace("*", node);
        return new RowGap(
                source.kind(),
                node,
                fromNanos,
                toNanos,
                "%ss are only in %s".formatted(source.noun(), file));
    }

    /// Joins the rows that were left out into gaps, each of which ends at the next row that was kept.
    static List<RowGap> findBetween(List<Row> kept, List<Row> leftOut, Source source) {
        NavigableSet<Long> keptTimes =
                kept.stream().map(Row::at).collect(Collectors.toCollection(TreeSet::new));
        Map<String, List<Row>> byNode =
                leftOut.stream()
                        .sorted(Comparator.comparingLong(Row::at))
                        .collect(
                                Collectors.groupingBy(
                                        row -> row.to().isEmpty() ? row.node() : "",
                                        TreeMap::new,
                                        Collectors.toList()));
        List<RowGap> gaps = new ArrayList<>();
        byNode.forEach((node, rows) -> {
            long fromNanos = rows.getFirst().at();
            long toNanos = fromNanos;
            for (Row row : rows) {
                if (!keptTimes.subSet(toNanos, false, row.at(), false).isEmpty()) {
                    gaps.add(of(source, node, fromNanos, toNanos));
                    fromNanos = row.at();
                }
                toNanos = row.at();
            }
            gaps.add(of(source, node, fromNanos, toNanos));
        });
        return gaps;
    }
}
