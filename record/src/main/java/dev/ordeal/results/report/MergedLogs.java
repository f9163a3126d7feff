package dev.ordeal.results.report;

import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.record.RunFacts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What all nodes logged around the first violation, with its operations and the faults between the lines.
///
/// @param sinceNanos when the evidence begins
record MergedLogs(String caption, long sinceNanos, List<Row> rows) {
    private static final int LINES_BEFORE = 30;
    private static final int LINES_AFTER = 10;
    private static final int MOST_MOMENTS = 8;

    /// @param node empty for what is no line of a log
    record Row(long atNanos, String node, String text) {}

    /// Empty if no node has logged anything. The logs of simulated nodes are their messages, which have a diagram.
    static Optional<MergedLogs> of(
            RunFacts facts, RecordedLogs logs, ReportedRun run, FirstViolation violation) {
        if (facts.cluster().equals("sim")) {
            return Optional.empty();
        }
        List<Long> moments = moments(run, violation);
        List<RecordedLogs.Line> lines = logs.around(moments, LINES_BEFORE, LINES_AFTER);
        if (lines.isEmpty()) {
            return Optional.empty();
        }
        List<Row> rows = new ArrayList<>();
        lines.forEach(line -> rows.add(new Row(line.atNanos(), line.node(), line.text())));
        long until = Math.max(violation.atNanos, lines.getLast().atNanos());
        MessageDiagram.marks(run, violation, lines.getFirst().atNanos(), until)
                .forEach(mark -> rows.add(new Row(mark.atNanos(), "", mark.text())));
        rows.sort(Comparator.comparingLong(Row::atNanos));
        String time =
                facts.isInVirtualTime()
                        ? "the virtual time at which they were printed"
                        : "the time at which Ordeal read them, which is later than they were printed";
        String caption =
                "Of each node, up to %s lines before each step of the evidence and %s after it, by %s. nodes/*/node.log has all."
                        .formatted(LINES_BEFORE, LINES_AFTER, time);
        return Optional.of(new MergedLogs(caption, Collections.min(moments), rows));
    }

    /// When the last operations of the evidence began and ended, and when the violation showed.
    private static List<Long> moments(ReportedRun run, FirstViolation violation) {
        Stream<Long> ofOperations =
                violation.operations.stream()
                        .flatMap(operation ->
                                Stream.of(
                                        operation.invokedNanos(),
                                        run.history().lastNanos(operation.index())));
        return Stream.concat(ofOperations, Stream.of(violation.atNanos))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(MOST_MOMENTS)
                .toList();
    }
}
