package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Status;
import org.jspecify.annotations.Nullable;

/// A [Status], for the readers of formats.
public enum Said {
    DONE,
    REFUSED,
    MISMATCH,
    ABSENT,
    UNKNOWN,
    UNCLEAR;

    /// Reads a field with an error. Most errors do not say whether the operation happened.
    public static Said error(@Nullable Object error) {
        return valueOf(Status.error(error).name());
    }
}
