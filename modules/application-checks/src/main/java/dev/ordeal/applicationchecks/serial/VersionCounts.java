package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The numbers of rows and of calls to stubs in the run of an upgrade, by their [subjects][VersionCheck#COUNT_ROWS].
final class VersionCounts {
    /// Before and after the references of each version, and after the wait for late work.
    final Map<String, Long> beforeOld;

    final Map<String, Long> afterOld;
    final Map<String, Long> beforeNew;
    final Map<String, Long> afterNew;
    final Map<String, Long> atEnd;

    /// The batches since the first count, and those of them in which every request has succeeded.
    final int sentBatches;

    final long completeBatches;

    private final VersionHistory run;

    /// @param run it must have counted
    VersionCounts(VersionHistory run) {
        this.run = run;
        beforeOld = countsOf(run.of(Stage.COUNTS).getFirst());
        afterOld = countsOf(run.of(Stage.OLD_READS).getFirst());
        beforeNew = countsOf(run.of(Stage.COUNTS).getLast());
        afterNew = countsOf(run.of(Stage.NEW_READS).getFirst());
        atEnd = countsOf(run.of(Stage.NEW_READS).getLast());
        List<VersionBatch> sent =
                run.withDistinctKeys(
                        Stage.OLD,
                        Stage.STOP,
                        Stage.MIXED,
                        Stage.OLD_OBJECTS,
                        Stage.NEW_WARM_UP,
                        Stage.NEW);
        sentBatches = sent.size();
        completeBatches =
                sent.stream()
                        .filter(batch -> batch.keys().stream().allMatch(run::isComplete))
                        .count();
    }

    static long growth(String subject, Map<String, Long> before, Map<String, Long> after) {
        return after.getOrDefault(subject, 0L) - before.getOrDefault(subject, 0L);
    }

    /// What one batch adds on both versions; 0 if that varies. What becomes fewer by itself is being cleaned up, or still being worked on.
    long perBatch(String subject) {
        long added = growth(subject, beforeOld, afterOld);
        boolean isSteady =
                added > 0
                        && added % VersionCheck.REFERENCES == 0
                        && added == growth(subject, beforeNew, afterNew)
                        && growth(subject, afterNew, atEnd) >= 0;
        return isSteady ? added / VersionCheck.REFERENCES : 0;
    }

    /// How many more there are at the end than the complete batches must have added.
    long surplus(String subject) {
        return growth(subject, beforeOld, atEnd) - completeBatches * perBatch(subject);
    }

    List<Operation> failedReads() {
        return run.batches.stream()
                .flatMap(this::countingReads)
                .filter(read -> read.outcome() != Outcome.OK)
                .toList();
    }

    /// The last reads that have counted this.
    List<Operation> lastReadsOf(String subject) {
        return countingReads(run.of(Stage.NEW_READS).getLast())
                .filter(read -> countsIn(read).containsKey(subject))
                .toList();
    }

    /// A subject without its condition: `rows/orders/state` for `rows/orders/state = paid`.
    static String pathOf(String subject) {
        return subject.split(" (=|is) ", 2)[0];
    }

    /// The name by which `ignore` knows it. The serial check's name for a column is `rows/TABLE/added/*/COLUMN`.
    static String fieldOf(String subject) {
        return pathOf(subject)
                .replaceFirst("^(rows/[^/]+)", "$1/" + RowChange.ADDED + Field.ELEMENTS);
    }

    /// The last attempt of each.
    private Stream<Operation> countingReads(VersionBatch batch) {
        Map<String, Operation> last = new TreeMap<>();
        run.operationsOf(batch).stream()
                .filter(read -> read.f().startsWith(Operation.OF_CHECK))
                .forEach(read -> last.put(read.f(), read));
        return last.values().stream();
    }

    private Map<String, Long> countsOf(VersionBatch batch) {
        Map<String, Long> counts = new TreeMap<>();
        countingReads(batch).map(VersionCounts::countsIn).forEach(counts::putAll);
        counts.keySet().removeIf(this::isIgnored);
        return counts;
    }

    private boolean isIgnored(String subject) {
        return run.ignored().stream().anyMatch(pattern -> Field.isWithin(fieldOf(subject), pattern))
                || (subject.contains(" = ") && run.namesNode(subject.split(" (=|is) ", 2)[1]));
    }

    private static Map<String, Long> countsIn(Operation read) {
        Map<String, Long> counts = new TreeMap<>();
        if (read.result() instanceof Result.Value(List<?> calls)) {
            counts.put(read.f().substring(Operation.OF_CHECK.length()), (long) calls.size());
        } else if (read.result() instanceof Result.Value(Map<?, ?> rows)) {
            rows.forEach((subject, count) ->
                    counts.put(String.valueOf(subject), ((Number) count).longValue()));
        }
        return counts;
    }
}
