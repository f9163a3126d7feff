package dev.ordeal.checker.serial;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The ways in which a request can race with itself. Each can show a bug that the others cannot.
public enum Variant {
    /// The pair has two different requests, or is a retry.
    NONE,
    /// The very same request twice, as after a double click.
    IDENTICAL,
    /// Each request has values of its own.
    DISTINCT,
    TWO_USERS,
    /// The last request that is allowed, and the first one that must be refused.
    AT_THE_LIMIT;

    /// The variant of a race of a request with itself, from the arguments of its two copies.
    ///
    /// @param wasSentBefore whether the preparation has that request too
    public static Variant of(boolean wasSentBefore, @Nullable Object one, @Nullable Object other) {
        if (wasSentBefore) {
            return AT_THE_LIMIT;
        }
        if (!userOf(one).equals(userOf(other))) {
            return TWO_USERS;
        }
        return Objects.equals(one, other) ? IDENTICAL : DISTINCT;
    }

    private static Optional<?> userOf(@Nullable Object argument) {
        return argument instanceof Map<?, ?> fields
                ? Optional.ofNullable(fields.get(SerialCheck.AS_USER))
                : Optional.empty();
    }

    /// Follows the name of a pair, in the ids of bugs and under `accept`, so the wording must not change.
    public String suffix() {
        return this == NONE ? "" : " (" + name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")";
    }
}
