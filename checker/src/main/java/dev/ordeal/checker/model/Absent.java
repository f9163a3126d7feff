package dev.ordeal.checker.model;

import dev.ordeal.checker.history.PlainValues;
import org.jspecify.annotations.Nullable;

/// The value of a key that was never written. For models it is a value like any other.
public enum Absent implements PlainValues.Nothing {
    ABSENT;

    /// Maps from a history are not converted.
    static Object visible(@Nullable Object value) {
        return value == null ? ABSENT : value;
    }

    @Override
    public String toString() {
        return "absent";
    }
}
