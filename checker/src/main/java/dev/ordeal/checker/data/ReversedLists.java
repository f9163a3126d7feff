package dev.ordeal.checker.data;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Import;
import dev.ordeal.checker.history.InModelsWords;
import dev.ordeal.checker.linear.Decision;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.checker.model.AppendList;
import java.time.Duration;

/// Recognizes a correct list whose reads have the newest element first. That stays a violation until the user says so,
/// because a store that reorders appends can give the same history.
final class ReversedLists {
    private ReversedLists() {}

    /// The clause to add to the sentence of a violation; empty unless the reversed reads are linearizable.
    static String hint(AppendList model, History history, Bounds bounds) {
        String rule = model.read() + "=reversed";
        Import how =
                Import.USUAL
                        .withModel(model.name())
                        .withVocabulary(model.vocabulary())
                        .withAnswers(rule);
        Bounds brief = bounds.withTime(bounds.explainTime()).withExplainTime(Duration.ZERO);
        boolean fits =
                Linearizability.check(InModelsWords.of(history, how), model, brief).stream()
                        .allMatch(part -> part.decision() instanceof Decision.Linearizable);
        return fits
                ? "; if reads have the newest element first, there is no violation: say so with --answers "
                        + rule
                : "";
    }
}
