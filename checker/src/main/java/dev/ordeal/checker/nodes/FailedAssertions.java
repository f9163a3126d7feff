package dev.ordeal.checker.nodes;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reports the assertions that failed inside a test's own operations. Such an operation has an unknown outcome, and its error names
/// the assertion. A run without one has no such finding.
public final class FailedAssertions {
    public static final String NAME = "assertions in operations";

    private static final String PREFIX = "an assertion failed in ";
    private static final Pattern ERROR = Pattern.compile("(?s)" + PREFIX + "(\\S+): (.*)");

    private FailedAssertions() {}

    /// Returns the error of an operation whose assertion has failed.
    ///
    /// @param place the class with the assertion, without spaces. It becomes a part of the bug's id
    public static String toError(String place, String message) {
        return PREFIX + place + ": " + message;
    }

    public static boolean isError(@Nullable String error) {
        return error != null && error.startsWith(PREFIX);
    }

    /// Returns the violation, with the first failure of each operation and place; empty if no assertion has failed.
    public static Optional<Finding> find(History history) {
        Map<String, Evidence> byKind = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) != Outcome.UNKNOWN || !isError(history.error(i))) {
                continue;
            }
            Matcher error = ERROR.matcher(String.valueOf(history.error(i)));
            if (error.matches()) {
                String kind =
                        "failed assertion of %s in %s".formatted(history.f(i), error.group(1));
                byKind.putIfAbsent(
                        kind, new Evidence(kind, kind + ": " + error.group(2), List.of(i)));
            }
        }
        List<Evidence> evidence = List.copyOf(byKind.values());
        return evidence.stream()
                .findFirst()
                .map(first ->
                        new Finding(
                                NAME, new Verdict.Violated(first.sentence(), evidence), Map.of()));
    }
}
