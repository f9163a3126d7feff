package dev.ordeal.lab.scoreboard;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordeal.checker.Finding;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The result of the search for one bug.
///
/// @param bug the id of the bug or of the slow variant, or [#CORRECT]
/// @param planted whether a bug was planted, so that a violation was expected
/// @param found whether a violation was found
/// @param checks the names of the checks that found it
/// @param workload the workload of the run that found it; null if none did
/// @param seed the seed of that run; null if none did
/// @param runs the number of runs until it was found, or of all runs
/// @param seconds the time until it was found, or of all runs
/// @param strikes the number of strikes in the shrunk run; null: not shrunk
/// @param operations the number of operations in the shrunk run; null: not shrunk
/// @param sentence the result of the first check that found it, or why the service was restless
/// @param client the violation that clients saw; null if only the streams of the nodes reveal the bug
/// @param remark the reason why this kind of cluster was not tested; null if it was
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Row(
        String bug,
        boolean planted,
        boolean found,
        List<String> checks,
        @Nullable String workload,
        @Nullable Long seed,
        long runs,
        double seconds,
        @Nullable Integer strikes,
        @Nullable Integer operations,
        @Nullable String sentence,
        @Nullable String client,
        @Nullable String remark) {
    /// The checks that read the streams of the nodes. All others judge what clients saw.
    private static final Set<String> OF_THE_NODES = Set.of("commit", "election", "invariants");

    /// The name of the finding that a correct service does too much work.
    private static final String RESTLESS = "restless";

    /// The id that means the correct service.
    public static final String CORRECT = "(none)";

    public Row {
        checks = List.copyOf(checks);
    }

    /// The result of a run in which these checks found a violation.
    ///
    /// @param violated the findings of the checks, at least one
    public static Row found(
            String bug,
            boolean planted,
            List<Finding> violated,
            String workload,
            long seed,
            long runs,
            double seconds) {
        return new Row(
                bug,
                planted,
                true,
                violated.stream().map(Finding::check).toList(),
                workload,
                seed,
                runs,
                seconds,
                null,
                null,
                violated.getFirst().verdict().sentence(),
                clientsSentence(violated),
                null);
    }

    /// The first violation that clients saw; null if only the streams of the nodes reveal one.
    private static @Nullable String clientsSentence(List<Finding> violated) {
        return violated.stream()
                .filter(finding -> !OF_THE_NODES.contains(finding.check()))
                .map(finding -> finding.verdict().sentence())
                .findFirst()
                .orElse(null);
    }

    /// The same row with the size of the shrunk run.
    Row shrunkTo(int smallestStrikes, int smallestOperations) {
        return new Row(
                bug,
                planted,
                found,
                checks,
                workload,
                seed,
                runs,
                seconds,
                smallestStrikes,
                smallestOperations,
                sentence,
                client,
                remark);
    }

    /// The result of a search that found no violation.
    public static Row notFound(String bug, boolean planted, long runs, double seconds) {
        return notViolated(bug, planted, null, runs, seconds);
    }

    /// The result of a search that found no violation. A restless service has a bug, unless it is a slow variant.
    ///
    /// @param restless why the service was restless; null if it was not
    static Row notViolated(
            String bug, boolean planted, @Nullable String restless, long runs, double seconds) {
        boolean found = restless != null && (planted || bug.equals(CORRECT));
        return new Row(
                bug,
                planted,
                found,
                found ? List.of(RESTLESS) : List.of(),
                null,
                null,
                runs,
                seconds,
                null,
                null,
                restless,
                null,
                null);
    }

    /// The row of a bug that this kind of cluster cannot expose.
    ///
    /// @param remark the reason
    public static Row notHunted(String bug, String remark) {
        return new Row(
                bug, true, false, List.of(), null, null, 0, 0, null, null, null, null, remark);
    }
}
