package dev.ordeal.summary;

import static dev.ordeal.summary.TestReport.findTests;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.ordeal.summary.TestReport.Outcome;
import dev.ordeal.summary.TestReport.Test;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;

/// Prints at the end of a build how many tests ran, and why the others were skipped. Maven counts them only for each module.
final class BuildSummary {
    private BuildSummary() {}

    /// @param arguments the time at which the build began; reports of earlier builds are left out
    static void main(String[] arguments) throws IOException {
        List<TestReport> reports = TestReport.readAllSince(Instant.parse(arguments[0]));
        if (reports.isEmpty()) {
            return;
        }
        IO.println("\nTests: " + formatCounts(reports));
        findTests(reports, Outcome.SKIPPED).stream()
                .collect(groupingBy(Test::reason, TreeMap::new, toList()))
                .forEach(BuildSummary::printSkipped);
        IO.println();
    }

    static String formatCounts(List<TestReport> reports) {
        return "%s passed, %s failed, %s skipped"
                .formatted(
                        findTests(reports, Outcome.PASSED).size(),
                        findTests(reports, Outcome.FAILED).size(),
                        findTests(reports, Outcome.SKIPPED).size());
    }

    private static void printSkipped(String reason, List<Test> tests) {
        String classes = tests.stream().map(Test::testClass).distinct().collect(joining(", "));
        IO.println("  %s skipped in %s: %s".formatted(tests.size(), classes, reason));
    }
}
