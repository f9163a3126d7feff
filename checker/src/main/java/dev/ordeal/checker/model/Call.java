package dev.ordeal.checker.model;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.PlainValues;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.history.Values;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// One operation for a model: its argument and its response. Absent values, also in lists, are [Absent#ABSENT].
///
/// @param key absent if there is only one object; models of one object can ignore it
/// @param result a value, or [Result.Unknown]; for a failed call, the value that it found instead, if known
/// @param outcome [Outcome#FAILED] only if the failure is an observation: a compare-and-set that did not match
public record Call(String f, Object key, Object argument, Result result, Outcome outcome) {
    /// The operation of a history with this index.
    public static Call of(History history, int i) {
        Values values = history.values();
        int seen = history.resultId(i);
        Object key = value(values, history.keyId(i));
        Object argument = value(values, history.argumentId(i));
        Result result =
                seen == Values.NONE ? new Result.Unknown() : new Result.Value(value(values, seen));
        return new Call(history.f(i), key, argument, result, history.outcome(i));
    }

    private static Object value(Values values, int number) {
        return number == Values.NONE ? Absent.ABSENT : values.get(number, Absent.ABSENT);
    }

    /// Returns the argument as an object of this type, such as `String`, `Long` or a record; null if there is none.
    ///
    /// @throws IllegalArgumentException if it does not fit the type
    public <T> @Nullable T argument(Class<T> type) {
        return PlainValues.read(argument, type);
    }

    /// Whether the call returned a value, which may be an absent one. A call with an unknown outcome returned none.
    public boolean hasResult() {
        return result instanceof Result.Value;
    }

    /// Returns the result as an object of this type, such as `String`, `Long` or a record; null if the value was absent.
    ///
    /// @throws IllegalStateException if the call [has no result][#hasResult]
    /// @throws IllegalArgumentException if it does not fit the type
    public <T> @Nullable T result(Class<T> type) {
        if (!hasResult()) {
            throw new IllegalStateException(
                    "this %s has no result, as after a timeout: ask hasResult() first, or use couldAnswer(…)"
                            .formatted(f));
        }
        return PlainValues.read(answer(), type);
    }

    /// Whether the call returned this value, or [has no result][#hasResult] and so may have. Values are compared as a history holds
    /// them: an `Integer` equals a `Long`, null is absent, a record equals a map of its components, and a set a sorted list.
    public boolean couldAnswer(@Nullable Object value) {
        if (!hasResult() || answer().equals(value)) {
            return true;
        }
        try {
            return PlainValues.haveSameForm(value, answer());
        } catch (PlainValues.NoValueException e) {
            return false;
        }
    }

    /// A faster [#couldAnswer], for values that already have the form of a history.
    boolean couldSee(Object value) {
        return couldSee(value, Object::equals);
    }

    /// @param holds whether a value that a client saw is the one in a state
    boolean couldSee(Object state, BiPredicate<Object, Object> holds) {
        return !(result instanceof Result.Value(Object seen)) || holds.test(state, seen);
    }

    /// The response; absent if it is unknown.
    Object answer() {
        return result instanceof Result.Value(Object value) ? value : Absent.ABSENT;
    }

    /// Whether the answer was `false`: a lock that was not given, or not given back.
    boolean refused() {
        return answer().equals(false) || answer().equals("false");
    }

    /// Whether it happened or may have happened, so that it is not a failed observation.
    public boolean mayHaveHappened() {
        return outcome != Outcome.FAILED;
    }

    /// The argument of an increment: a whole number, 1 by default.
    long amount() {
        return argument == Absent.ABSENT
                ? 1
                : number(argument)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "the operation %s needs a whole number, not %s"
                                                .formatted(f, argument)));
    }

    /// Reads a whole number, or a text that is the usual form of one.
    static Optional<Long> number(Object value) {
        if (value instanceof Long number) {
            return Optional.of(number);
        }
        // Most texts are no numbers, and an exception takes longer than the step of a model.
        if (!(value instanceof String text)
                || text.isEmpty()
                || !Character.isDigit(text.charAt(text.length() - 1))
                || !(Character.isDigit(text.charAt(0)) || text.charAt(0) == '-')) {
            return Optional.empty();
        }
        try {
            return Optional.of(Long.valueOf(text)).filter(number -> number.toString().equals(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /// The expected value of a compare-and-set.
    public Object expected() {
        return pair(0);
    }

    /// The new value of a compare-and-set.
    public Object replacement() {
        return pair(1);
    }

    private Object pair(int place) {
        if (argument instanceof List<?> list && list.size() == 2) {
            return Absent.visible(list.get(place));
        }
        throw new IllegalArgumentException(
                "a " + f + " needs the value [expected, new], but has " + argument);
    }
}
