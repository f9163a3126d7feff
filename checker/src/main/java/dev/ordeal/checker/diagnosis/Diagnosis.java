package dev.ordeal.checker.diagnosis;

import dev.ordeal.checker.Damage;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.linear.Descriptions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The common name of a violation, and a sentence about what happened.
///
/// It uses only what the operations themselves show. If no common name fits, the sentence of the engine is kept.
///
/// @param kind in the usual terms: `stale read`, `lost update`, `two holders`
/// @param happened the events, with their operations and times
public record Diagnosis(String kind, String happened) {
    /// Stored signatures have this kind. Sentences say "not linearizable".
    public static final String NO_ORDER = "no order";

    public static final String TWO_HOLDERS = "two holders";

    private static final String CANNOT_TELL = "; the record cannot tell which";
    static final String CAME_BACK = "a value came back";

    private static final List<Function<Core, Optional<Diagnosis>>> DIAGNOSES =
            List.of(
                    Maps::diagnose,
                    Queues::diagnose,
                    Elements::count,
                    Elements::phantom,
                    Registers::diagnose,
                    Locks::diagnose,
                    Elements::diagnose);

    /// Diagnoses a core: operations on one object that no order explains, whatever all others did.
    static Optional<Diagnosis> of(Core core) {
        return DIAGNOSES.stream().flatMap(it -> it.apply(core).stream()).findFirst();
    }

    /// @param sentence begins with the kind and a colon
    /// @param words of the sentence; an operation stands for its process
    @SuppressWarnings("AnnotateFormatMethod") // Its annotation would be a dependency of its own.
    static Optional<Diagnosis> found(String sentence, Object... words) {
        Object[] said =
                Arrays.stream(words)
                        .map(it -> it instanceof Operation by ? "process " + by.process() : it)
                        .toArray();
        String[] parts = sentence.formatted(said).split(": ", 2);
        return Optional.of(new Diagnosis(parts[0], parts[1]));
    }

    /// The same, or else a kind that says what the operations are about, with the words of whoever found the violation.
    public static Diagnosis of(History history, int[] operations, String found) {
        return new Diagnoser(history).diagnose(operations, found);
    }

    /// The whole sentence: `stale read of k1: n3 still answered 3150, 199 ms after n5 had replaced it with 3345`.
    public String sentence(@Nullable Object key) {
        if (kind.equals(NO_ORDER)) {
            return (key == null ? "" : Descriptions.value(key) + " is ")
                    + "not linearizable: "
                    + happened;
        }
        String doubt = kind.equals(Damage.LOSS_OR_STALE_READ) ? CANNOT_TELL : "";
        String of = kind.equals(CAME_BACK) ? " to " : " of ";
        return kind + (key == null ? "" : of + Descriptions.value(key)) + ": " + happened + doubt;
    }
}
