package dev.ordeal.checker.nodes;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Compared.Unit;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;
import java.util.Set;

/// Reports repeated requests that were answered differently from the first time, took effect again, or had no effect at all. A system
/// that carries out a request once, however often it is sent, also remembers its answer.
public final class RepeatedAnswers {
    public static final String NAME = "repeated answers";

    /// The rule in the record of a run.
    public static final String RULE = "a repeated command has the answer of the first";

    /// The rule that a probe has seen broken if a key changed while it only repeated a request.
    public static final String ONCE = "a repeated command takes effect once";

    /// The rule that a probe has seen broken if a key did not change, although the repetition of a lost request was acknowledged.
    public static final String APPLIED = "an acknowledged repetition has taken effect";

    static final Set<String> RULES = Set.of(RULE, ONCE, APPLIED);

    private RepeatedAnswers() {}

    /// The event that says how many answers to repetitions the clients compared with an earlier answer.
    public static NemesisEvent compared(long timeNanos, long repetitions) {
        return OwnEvent.REPETITIONS.at(timeNanos, Map.of("compared", repetitions));
    }

    public static Finding check(History history) {
        long repetitions =
                OwnEvent.REPETITIONS
                        .streamIn(history)
                        .mapToLong(event ->
                                event.value().get("compared") instanceof Number count
                                        ? count.longValue()
                                        : 0)
                        .sum();
        Compared compared = Compared.of(repetitions, Unit.REPETITION);
        return Invariants.check(
                history,
                NAME,
                RULES::contains,
                compared.words(Unit.REPETITION) + " of a request agreed with the first",
                compared);
    }
}
