package dev.ordeal.checker.model;

import dev.ordeal.checker.history.Denial;
import dev.ordeal.checker.history.Vocabulary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/// What our own models have in common. What they [know][Knows] stands before their names.
interface OwnModel<S> extends Model<S> {
    @Override
    default List<OperationKind> operations() {
        Knows knows = getClass().getAnnotation(Knows.class);
        Denial changes = knows.observes() ? Denial.FALSE : Denial.NOT_DONE;
        return Stream.of(
                        kinds(knows.reads(), false, Denial.NOTHING),
                        kinds(knows.asks(), true, Denial.FALSE),
                        kinds(knows.writes(), true, changes),
                        kinds(knows.takes(), false, Denial.NOTHING),
                        kinds(knows.changes(), false, changes),
                        kinds(knows.refusable(), true, Denial.MISMATCH))
                .flatMap(kinds -> kinds)
                .toList();
    }

    @Override
    default Map<String, String> synonyms() {
        return Also.names(List.of(getClass().getAnnotation(Knows.class).also()));
    }

    @Override
    default Vocabulary vocabulary() {
        return Also.withReplies(
                Model.super.vocabulary(), getClass().getAnnotation(Knows.class).replies());
    }

    private static Stream<OperationKind> kinds(String names, boolean needsValue, Denial denial) {
        boolean observes = denial == Denial.MISMATCH;
        return names(names).map(f -> new OperationKind(f, needsValue, observes, denial));
    }

    private static Stream<String> names(String names) {
        return names.isEmpty() ? Stream.empty() : Stream.of(names.split(" ", -1));
    }

    @Override
    default boolean readOnly(Call call) {
        Knows knows = getClass().getAnnotation(Knows.class);
        return knows.refuses()
                ? call.refused()
                : !call.mayHaveHappened()
                        || isAmong(call.f(), knows.reads())
                        || isAmong(call.f(), knows.asks());
    }

    private static boolean isAmong(String f, String names) {
        return names.contains(f)
                && !f.isEmpty()
                && (names.equals(f) || names(names).anyMatch(f::equals));
    }

    /// The state, if a call fits in it.
    static <S> Optional<S> only(boolean fits, S state) {
        return fits ? Optional.of(state) : Optional.empty();
    }

    /// The state of a register after a compare-and-set.
    static Optional<Object> cas(Object state, Call call) {
        return cas(state, call, Object::equals);
    }

    /// The same where a value has several spellings.
    ///
    /// @param holds whether a value that a client saw or expects is the one in a state
    static Optional<Object> cas(Object state, Call call, BiPredicate<Object, Object> holds) {
        boolean matches = holds.test(state, call.expected());
        if (call.mayHaveHappened()) {
            return only(matches, call.replacement());
        }
        // The value that a refused compare-and-set reports was the current one.
        return only(!matches && call.couldSee(state, holds), state);
    }
}
