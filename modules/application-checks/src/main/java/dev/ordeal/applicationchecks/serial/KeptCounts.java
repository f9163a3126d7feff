package dev.ordeal.applicationchecks.serial;

import dev.ordeal.applicationchecks.serial.VersionBatch.Stage;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.history.Operation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds lost rows and jobs without knowing whose they are. If each batch adds the same number of some rows or calls to a stub on both
/// versions, then all acknowledged batches together must have added at least as many.
final class KeptCounts {
    private final VersionHistory run;
    private final VersionCounts counts;
    private final VersionFindings findings;

    /// Null if the record has no clean start.
    private final @Nullable VersionCounts clean;

    /// @param run it must have counted
    KeptCounts(VersionHistory run, @Nullable CleanStart cleanStart, VersionFindings findings) {
        this.run = run;
        this.findings = findings;
        counts = new VersionCounts(run);
        clean =
                cleanStart == null || cleanStart.run.of(Stage.COUNTS).isEmpty()
                        ? null
                        : new VersionCounts(cleanStart.run);
    }

    /// Returns what was compared.
    ///
    /// @param hasReads whether reads show the data, and so whether new columns matter
    Set<String> judge(boolean hasReads) {
        Set<String> compared = new TreeSet<>();
        if (!isRead(counts) || (clean != null && !isRead(clean))) {
            return compared;
        }
        if (counts.completeBatches < counts.sentBatches && !counts.afterOld.isEmpty()) {
            findings.gaps.add(
                    "the rows and calls of %s of %s batches, in which a request never succeeded"
                            .formatted(
                                    counts.sentBatches - counts.completeBatches,
                                    counts.sentBatches));
        }
        Set<List<String>> damaged = new HashSet<>();
        // The first subject of a table names the bug. The values of clients come last, so that they
        // change no stored id.
        for (String subject :
                counts.afterOld.keySet().stream()
                        .sorted(Comparator.comparing(KeptCounts::hasValueOfClient))
                        .toList()) {
            if (counts.perBatch(subject) == 0) {
                continue;
            }
            compared.add(subject);
            // A lost row is also missing in the count of each of its columns.
            if (counts.surplus(subject) >= 0) {
                compareSurplus(subject);
            } else if (damaged.add(List.of(subject.split("/", 3)).subList(0, 2))) {
                judgeShortfall(subject);
            }
        }
        if (run.hasOldObjects() && !hasReads) {
            compareNewColumns();
        }
        return compared;
    }

    private boolean isRead(VersionCounts ofRun) {
        List<Operation> failed = ofRun.failedReads();
        failed.forEach(read ->
                findings.unreadable.add(
                        "the rows and calls, which could not be counted: " + read.error()));
        List<String> hidden =
                ofRun.atEnd.keySet().stream()
                        .filter(subject -> subject.matches("rows/[^/]+" + VersionCheck.IS_HIDDEN))
                        .toList();
        hidden.forEach(subject ->
                findings.unreadable.add(
                        "all rows, since "
                                + RowsRead.whyHidden(
                                        VersionCounts.pathOf(subject).split("/", 2)[1])));
        return failed.isEmpty();
    }

    private static boolean hasValueOfClient(String subject) {
        return SerialKeys.allIn(subject).contains(SerialKeys.COMMON_KEY);
    }

    /// If old objects behave differently, they may also leave other rows, with or without an upgrade.
    private void judgeShortfall(String subject) {
        findings.missesData = true;
        if (findings.hasUnusualOldObject && clean == null) {
            findings.openQuestions.add("there are too few " + inWords(subject));
        } else if (findings.hasUnusualOldObject && clean != null && clean.surplus(subject) < 0) {
            findings.gaps.add(
                    "the %s, whose number also varies on the new version alone"
                            .formatted(inWords(subject)));
        } else {
            findings.addViolation(evidence(subject));
        }
    }

    /// Expired objects leave batches incomplete in both runs, and the other rows of those batches could hide a loss.
    private void compareSurplus(String subject) {
        if (clean != null
                && findings.hasUnusualOldObject
                && clean.perBatch(subject) == counts.perBatch(subject)
                && clean.sentBatches - clean.completeBatches
                        == counts.sentBatches - counts.completeBatches
                && counts.completeBatches < counts.sentBatches
                && counts.surplus(subject) < clean.surplus(subject)) {
            findings.doubts.add(
                    "the upgrade left fewer %s than the new version alone"
                            .formatted(inWords(subject)));
        }
    }

    private Evidence evidence(String subject) {
        long expected = counts.completeBatches * counts.perBatch(subject);
        return VersionFindings.evidence(
                "work lost in the upgrade",
                subject,
                "the acknowledged requests left only %s %s. On each version alone, such requests leave %s"
                        .formatted(
                                Math.max(0, expected + counts.surplus(subject)),
                                inWords(subject),
                                expected),
                counts.lastReadsOf(subject));
    }

    /// Names the new columns that the rows of the old version fill differently than those of a clean start. Only a read can tell whether
    /// that matters: the new version may fall back on an old column.
    private void compareNewColumns() {
        Set<String> oldPaths =
                counts.afterOld.keySet().stream()
                        .map(VersionCounts::pathOf)
                        .collect(Collectors.toSet());
        if (clean == null) {
            counts.atEnd.keySet().stream()
                    .filter(subject ->
                            isOfColumn(subject)
                                    && !oldPaths.contains(VersionCounts.pathOf(subject)))
                    .forEach(subject ->
                            findings.openQuestions.add(
                                    "the column %s is new".formatted(columnOf(subject))));
            return;
        }
        Map<String, String> differences = new TreeMap<>();
        for (String subject : clean.afterOld.keySet()) {
            // Both runs have the same warm-up, but only the clean start can count its rows in a new
            // column.
            long expected =
                    clean.beforeOld.getOrDefault(subject, 0L)
                            + counts.completeBatches * clean.perBatch(subject);
            long found = counts.atEnd.getOrDefault(subject, 0L);
            if (isOfColumn(subject)
                    && !oldPaths.contains(VersionCounts.pathOf(subject))
                    && clean.perBatch(subject) > 0
                    && clean.surplus(subject) >= 0
                    && found < expected) {
                differences.putIfAbsent(
                        VersionCounts.fieldOf(subject),
                        "%s (%s %s, instead of %s)"
                                .formatted(columnOf(subject), found, inWords(subject), expected));
            }
        }
        if (!differences.isEmpty()) {
            findings.doubts.add(
                    "new columns differ from a clean start of the new version, and no read shows whether that matters: %s. Add an operation with  at: end, or  ignore: [%s]  under serial"
                            .formatted(
                                    String.join(", ", differences.values()),
                                    String.join(", ", differences.keySet())));
        }
    }

    private static boolean isOfColumn(String subject) {
        return VersionCounts.pathOf(subject).matches("rows/[^/]+/.+");
    }

    /// `orders.state`
    private static String columnOf(String subject) {
        String[] parts = VersionCounts.pathOf(subject).split("/", 3);
        return parts[1] + "." + parts[2];
    }

    private static String inWords(String subject) {
        String[] parts = subject.split("/", 3);
        if (parts[0].equals(SerialCheck.OUTSIDE)) {
            return "calls to the stub " + parts[1];
        }
        return "rows in " + parts[1] + (parts.length == 3 ? " where " + parts[2] : "");
    }
}
