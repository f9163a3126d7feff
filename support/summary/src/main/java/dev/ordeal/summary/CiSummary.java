package dev.ordeal.summary;

import static dev.ordeal.summary.TestReport.findTests;
import static java.util.Comparator.comparingDouble;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordeal.summary.TestReport.Outcome;
import dev.ordeal.summary.TestReport.Test;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/// Prints the test reports of a CI job by module, with the slowest classes, and fails unless every test ran and passed.
/// CI installs everything, so a skip is a failure there: a check that did not take place must not look like one that passed.
final class CiSummary {
    private static final int SLOWEST_CLASSES = 20;

    private CiSummary() {}

    /// @param requiredClasses the classes that must have run a test
    static void main(String[] requiredClasses) throws IOException {
        List<TestReport> reports = TestReport.readAllSince(Instant.EPOCH);
        printModules(reports);
        printSlowestClasses(reports);
        List<String> problems = findProblems(reports, List.of(requiredClasses));
        problems.forEach(IO::println);
        IO.println(BuildSummary.formatCounts(reports));
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    private static void printModules(List<TestReport> reports) {
        printf("%-22s%8s%8s%8s%8s%n", "module", "passed", "failed", "skipped", "seconds");
        reports.stream()
                .collect(groupingBy(TestReport::module, TreeMap::new, toList()))
                .forEach(CiSummary::printModule);
    }

    private static void printModule(String module, List<TestReport> reports) {
        printf(
                "%-22s%8d%8d%8d%8.0f%n",
                module,
                findTests(reports, Outcome.PASSED).size(),
                findTests(reports, Outcome.FAILED).size(),
                findTests(reports, Outcome.SKIPPED).size(),
                reports.stream().mapToDouble(TestReport::seconds).sum());
    }

    private static void printSlowestClasses(List<TestReport> reports) {
        IO.println("\nThe slowest classes, in seconds:");
        reports.stream()
                .sorted(comparingDouble(TestReport::seconds).reversed())
                .limit(SLOWEST_CLASSES)
                .forEach(each ->
                        printf("%6.0f  %s %s%n", each.seconds(), each.module(), each.testClass()));
        IO.println();
    }

    private static List<String> findProblems(
            List<TestReport> reports, List<String> requiredClasses) {
        List<String> problems = new ArrayList<>();
        for (Test test : findTests(reports, Outcome.FAILED)) {
            problems.add("failed: " + describe(test));
        }
        for (Test test : findTests(reports, Outcome.SKIPPED)) {
            if (!lacksCorpus(test)) {
                problems.add("skipped: " + describe(test));
            }
        }
        for (String name : requiredClasses) {
            if (reports.stream()
                    .noneMatch(report ->
                            report.testClass().equals(name) && !report.tests().isEmpty())) {
                problems.add("ran no test: " + name);
            }
        }
        if (findTests(reports, Outcome.PASSED).isEmpty()) {
            problems.add("no test passed");
        }
        return problems;
    }

    /// Whether the test needs the histories that other projects have published. They are not ours, so most checkouts have none.
    private static boolean lacksCorpus(Test test) {
        return test.testClass().equals("CorpusTest")
                && !Files.isDirectory(Path.of("../shared/histories"));
    }

    private static String describe(Test test) {
        return "%s.%s: %.200s".formatted(test.testClass(), test.name(), test.reason());
    }

    @SuppressWarnings(
            "AnnotateFormatMethod") // This program runs from its source, without libraries.
    private static void printf(String format, Object... values) {
        IO.print(String.format(Locale.ROOT, format, values));
    }
}
