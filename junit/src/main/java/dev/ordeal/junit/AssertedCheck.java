package dev.ordeal.junit;

import dev.ordeal.checker.Check;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// A check that consists of a test's assertions about the history.
record AssertedCheck(String name, Consumer<History> assertions) implements Check {
    private static final int MAX_MESSAGE = 1_000;

    @Override
    public Finding check(RunRecord record, Bounds bounds) {
        return new Finding(name, decide(record.history()), Map.of());
    }

    private Verdict decide(History history) {
        // Assertions would take the missing final reads of a cut history for a loss.
        if (!history.hasEnded()) {
            return new Verdict.Undecided(
                    name + " was not checked, because the run did not reach its end");
        }
        try {
            assertions.accept(history);
            return new Verdict.Valid("its assertions hold");
        } catch (AssertionError e) {
            String sentence = name + ": " + formatMessage(e);
            return new Verdict.Violated(sentence, List.of(new Evidence("", sentence, List.of())));
        }
    }

    /// Returns the message of a failed assertion as one line of limited length.
    static String formatMessage(AssertionError failure) {
        String message =
                failure.getMessage() == null
                        ? "an assertion failed"
                        : failure.getMessage().strip().replaceAll("\\s+", " ");
        return message.length() > MAX_MESSAGE ? message.substring(0, MAX_MESSAGE) + "…" : message;
    }
}
