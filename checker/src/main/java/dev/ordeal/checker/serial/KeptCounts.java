package dev.ordeal.checker.serial;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.serial.VersionBatch.Stage;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds lost rows and jobs without knowing whose they are. If each batch adds the same number of some rows or calls to a stub on both
/// versions, then all acknowledged batches together must have added at least as many.
final class KeptCounts {
    private final VersionHistory run;

    KeptCounts(VersionHistory run) {
        this.run = run;
    }

    /// Returns what was compared.
    Set<String> judge() {
        Set<String> compared = new TreeSet<>();
        if (run.of(Stage.COUNTS).isEmpty()) {
            return compared;
        }
        Map<String, Long> beforeOld = countsOf(run.of(Stage.COUNTS).getFirst());
        Map<String, Long> afterOld = countsOf(run.of(Stage.OLD_READS).getFirst());
        Map<String, Long> beforeNew = countsOf(run.of(Stage.COUNTS).getLast());
        Map<String, Long> afterNew = countsOf(run.of(Stage.NEW_READS).getFirst());
        VersionBatch last = run.of(Stage.NEW_READS).getLast();
        Map<String, Long> atEnd = countsOf(last);
        if (!areAllRead()) {
            return compared;
        }
        List<VersionBatch> sent =
                run.of(Stage.OLD, Stage.STOP, Stage.MIXED, Stage.NEW_WARM_UP, Stage.NEW);
        long batches =
                sent.stream()
                        .filter(batch -> batch.keys().stream().allMatch(run::isComplete))
                        .count();
        if (batches < sent.size() && !afterOld.isEmpty()) {
            run.gaps.add(
                    "the rows and calls of %s of %s batches, in which a request never succeeded"
                            .formatted(sent.size() - batches, sent.size()));
        }
        Set<List<String>> damaged = new HashSet<>();
        for (String subject : afterOld.keySet()) {
            long added = growth(subject, beforeOld, afterOld);
            // What becomes fewer by itself is being cleaned up, or still being worked on.
            if (added > 0
                    && added % VersionCheck.REFERENCES == 0
                    && added == growth(subject, beforeNew, afterNew)
                    && growth(subject, afterNew, atEnd) >= 0) {
                compared.add(subject);
                long expected = batches * added / VersionCheck.REFERENCES;
                long found = growth(subject, beforeOld, atEnd);
                // A lost row is also missing in the count of each of its columns.
                if (found < expected && damaged.add(List.of(subject.split("/", 3)).subList(0, 2))) {
                    run.addViolation(
                            "work lost in the upgrade",
                            subject,
                            "the acknowledged requests left only %s %s. On each version alone, such requests leave %s"
                                    .formatted(Math.max(0, found), inWords(subject), expected),
                            countingReads(last)
                                    .filter(read -> countsIn(read).containsKey(subject))
                                    .toList());
                }
            }
        }
        return compared;
    }

    private static long growth(String subject, Map<String, Long> before, Map<String, Long> after) {
        return after.getOrDefault(subject, 0L) - before.getOrDefault(subject, 0L);
    }

    private static String inWords(String subject) {
        String[] parts = subject.split("/", 3);
        if (parts[0].equals(SerialCheck.OUTSIDE)) {
            return "calls to the stub " + parts[1];
        }
        return "rows in " + parts[1] + (parts.length == 3 ? " where " + parts[2] : "");
    }

    private boolean areAllRead() {
        List<Operation> failed =
                run.batches.stream()
                        .flatMap(this::countingReads)
                        .filter(read -> read.outcome() != Outcome.OK)
                        .toList();
        failed.forEach(read ->
                run.unreadable.add(
                        "the rows and calls, which could not be counted: " + read.error()));
        return failed.isEmpty();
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
        countingReads(batch).map(KeptCounts::countsIn).forEach(counts::putAll);
        counts.keySet().removeIf(this::isIgnored);
        return counts;
    }

    /// The serial check's name for a column is `rows/TABLE/added/*/COLUMN`.
    private boolean isIgnored(String subject) {
        String[] pathAndCondition = subject.split(" (=|is) ", 2);
        String path =
                pathAndCondition[0].replaceFirst(
                        "^(rows/[^/]+)", "$1/" + RowChange.ADDED + Field.ELEMENTS);
        return run.ignored().stream().anyMatch(pattern -> Field.isWithin(path, pattern))
                || (subject.contains(" = ") && run.namesNode(pathAndCondition[1]));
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
