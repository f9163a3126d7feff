package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.system.LogRules;
import java.util.List;
import java.util.stream.Stream;

/// The part of the [RunRules] that says what counts as a failure.
///
/// @param ignoredChecks the names of the checks that do not judge the run
/// @param allowedFailures the expected failures of nodes, as texts or patterns of [LogRules]
/// @param keptLogLines patterns of [LogRules] for lines that are failures although they only have the level FATAL, because a kept
///     finding expects them
/// @param claim the level to check in place of the one that the system claims; empty: none
public record Judging(
        List<String> ignoredChecks,
        List<String> allowedFailures,
        List<String> keptLogLines,
        String claim) {
    static final Judging DEFAULT = new Judging(List.of(), List.of(), List.of(), "");

    /// @throws IllegalArgumentException if an allowed failure is empty, or an invalid regular expression
    public Judging {
        ignoredChecks = List.copyOf(ignoredChecks);
        allowedFailures = new LogRules(List.of(), allowedFailures).allowed();
        keptLogLines = new LogRules(keptLogLines, List.of()).failures();
    }

    Judging ignoring(List<String> checks) {
        return new Judging(union(ignoredChecks, checks), allowedFailures, keptLogLines, claim);
    }

    Judging allowing(List<String> failures) {
        return new Judging(ignoredChecks, union(allowedFailures, failures), keptLogLines, claim);
    }

    public Judging keepingLogLine(String pattern) {
        return new Judging(
                ignoredChecks, allowedFailures, union(keptLogLines, List.of(pattern)), claim);
    }

    public Judging claiming(String level) {
        return new Judging(ignoredChecks, allowedFailures, keptLogLines, level);
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
