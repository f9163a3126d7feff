package dev.ordeal.checker.answers;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What clients asked for. Beside the answer, this is all that the table knows.
public interface Request {
    @Nullable Object argument();

    /// The value that a conditional write must find.
    @Nullable Object expected();

    /// Whether this is the value that a conditional write puts there.
    default boolean isReplacement(@Nullable Object value) {
        Object sent =
                argument() instanceof List<?> pair && pair.size() == 2 ? pair.get(1) : argument();
        return hasStrictTypes()
                ? Objects.equals(value, sent)
                : Objects.equals(Status.bare(value), Status.bare(sent));
    }

    /// Whether this is the value that a conditional write must find.
    default boolean isExpected(@Nullable Object value) {
        return hasStrictTypes()
                ? Objects.equals(value, expected())
                : Objects.toString(value).equals(Objects.toString(expected()));
    }

    /// Whether the number 5 and the text `"5"` are different values.
    default boolean hasStrictTypes() {
        return false;
    }

    /// By how much it changes a counter.
    long amount();

    /// Whether a client sent this value to the same key, or the key began with it.
    boolean isValue(@Nullable Object answer);

    /// Whether the key may have been absent, as far as the model can leave that open.
    default boolean mayBeAbsent() {
        return false;
    }

    /// Whether such a value is a map.
    boolean holdsMaps();

    /// Whether such a value is a list, or the model has lists.
    boolean holdsLists();
}
