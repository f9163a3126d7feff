package dev.ordeal.workloads.search.guided;

import dev.ordeal.workloads.session.ExitCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The result of a search.
///
/// @param results the number of tries with each
/// @param curve the number of behaviours after each twentieth of the tries
/// @param doubts why tries got no verdict
public record SearchSummary(
        Map<ExitCode, Integer> results,
        long virtualNanos,
        List<Integer> curve,
        Reach reach,
        List<Doubt> doubts,
        List<Discovery> discoveries) {
    /// The beginning of the cause of a violation that a new process did not repeat.
    static final String NOT_REPEATED = "not repeated: ";

    /// Fewer valid tries are no search.
    private static final int FEWEST_VALID = 5;

    /// The tries with one cause, and the file with the plan of the first.
    public record Doubt(String cause, String sentence, int tries, String plan) {
        Doubt and(Doubt later) {
            return new Doubt(cause, sentence, tries + later.tries, plan);
        }
    }

    public int tries() {
        return results.values().stream().mapToInt(Integer::intValue).sum();
    }

    public int count(ExitCode result) {
        return results.getOrDefault(result, 0);
    }

    public ExitCode exitCode() {
        if (!discoveries.isEmpty()) {
            return ExitCode.VIOLATED;
        }
        return whyUndecided().isPresent() ? ExitCode.UNDECIDED : ExitCode.VALID;
    }

    public String sentence() {
        if (!discoveries.isEmpty()) {
            String first =
                    "try %s: %s"
                            .formatted(
                                    discoveries.getFirst().index(),
                                    discoveries.getFirst().sentence());
            return discoveries.size() == 1 ? first : discoveries.size() + " causes; " + first;
        }
        return whyUndecided()
                .orElse(
                        "no violation in %s tries, of which %s are valid"
                                .formatted(tries(), count(ExitCode.VALID)));
    }

    private Optional<String> whyUndecided() {
        for (Doubt doubt : doubts) {
            if (doubt.cause.startsWith(NOT_REPEATED)) {
                return Optional.of(
                        "a try was violated, but not again in a new process: " + doubt.sentence);
            }
            if (doubt.cause.startsWith(Observation.OPEN)) {
                return Optional.of(
                        "%s of %s tries got no verdict: %s"
                                .formatted(doubt.tries, tries(), doubt.sentence));
            }
        }
        int valid = count(ExitCode.VALID);
        if (valid < FEWEST_VALID || 2 * valid < tries() || 10 * count(ExitCode.FAILED) > tries()) {
            return Optional.of(
                    "only %s of %s tries are valid: %s"
                            .formatted(
                                    valid,
                                    tries(),
                                    doubts.stream()
                                            .max(Comparator.comparingInt(Doubt::tries))
                                            .map(Doubt::sentence)
                                            .orElse("give it a longer --budget")));
        }
        if (!reach.faults().isEmpty() && !reach.faults().containsValue(true)) {
            return Optional.of("no fault took effect");
        }
        return reach.expected().entrySet().stream()
                .filter(what -> !what.getValue())
                .findFirst()
                .map(what -> "never in any try: " + what.getKey());
    }
}
