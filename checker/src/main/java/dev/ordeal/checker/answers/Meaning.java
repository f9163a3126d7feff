package dev.ordeal.checker.answers;

import org.jspecify.annotations.Nullable;

/// What an answer says about its operation. Many say only a [Status].
public sealed interface Meaning
        permits Status,
                Meaning.Value,
                Meaning.Changed,
                Meaning.Found,
                Meaning.Bare,
                Meaning.ValueOrAbsent,
                Meaning.SwappedOrSame {
    /// It was done, and the model judges this value.
    record Value(@Nullable Object value) implements Meaning {}

    /// It was done, and changed something.
    record Changed() implements Meaning {}

    /// It was refused, because it found this value.
    record Found(@Nullable Object value) implements Meaning {}

    /// A read found this value, or nothing: Go answers 0 for both.
    record ValueOrAbsent(Object value) implements Meaning {}

    /// After a `cas`, the key had its new value.
    record SwappedOrSame() implements Meaning {}

    /// An answer without its wrapping, which the table has yet to look up.
    record Bare(@Nullable Object answer) implements Meaning {}
}
