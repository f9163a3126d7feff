package dev.ordeal.results.report.findings;

import static dev.ordeal.results.report.words.Descriptions.cut;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RecordedLogs;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The one error with which some operations failed.
public final class CommonError {
    private static final int MAX_LENGTH = 200;

    /// A service may log after it has answered, and Ordeal reads real logs a little later.
    private static final long LATE_NANOS = 100_000_000;

    /// The line of a stack trace that names the exception, in Python, Java, JavaScript, Ruby and Go.
    private static final Pattern EXCEPTION =
            Pattern.compile(
                    "(?<![\\w.$]|Server )([\\w.$:]*(Error|Exception)( \\[\\w+])?(: | \\()|panic( serving \\S+)?: ).+|^(error|([a-z_]\\w*\\.)+[A-Z]\\w+): .+");

    private CommonError() {}

    /// Empty unless all failed with the same error, apart from its numbers.
    public static Optional<String> of(RunData run, List<Operation> operations) {
        if (operations.isEmpty()
                || operations.stream()
                        .anyMatch(operation ->
                                operation.outcome() == Outcome.OK || operation.error() == null)) {
            return Optional.empty();
        }
        List<String> errors =
                operations.stream()
                        .map(operation -> Descriptions.firstLine(String.valueOf(operation.error())))
                        .toList();
        if (errors.stream()
                        .map(error -> error.replaceAll("(?<!HTTP |\\d)\\d+", ""))
                        .distinct()
                        .count()
                > 1) {
            return Optional.empty();
        }
        String logged =
                operations.reversed().stream()
                        .flatMap(operation -> logged(run, operation).stream())
                        .findFirst()
                        .orElse("");
        String like = errors.stream().distinct().count() > 1 ? "errors like " : "";
        return Optional.of(
                Printable.line(like + "\"" + cut(errors.getLast(), MAX_LENGTH) + "\"" + logged));
    }

    /// The first exception that was logged while an operation ran, preferably by its own node.
    public static Optional<String> logged(RunData run, Operation operation) {
        return logged(run.logLines().lines(), operation, run.endOf(operation));
    }

    public static Optional<String> logged(
            List<RecordedLogs.Line> lines, Operation operation, long endedNanos) {
        long untilNanos = endedNanos + LATE_NANOS;
        return lines.stream()
                .filter(line ->
                        line.atNanos() >= operation.invokedNanos() && line.atNanos() <= untilNanos)
                .sorted(Comparator.comparing(line -> !line.node().equals(operation.node())))
                .flatMap(line ->
                        EXCEPTION
                                .matcher(line.text())
                                .results()
                                .map(exception ->
                                        ", and %s logged \"%s\""
                                                .formatted(
                                                        line.node(),
                                                        cut(exception.group(), MAX_LENGTH))))
                .findFirst();
    }
}
