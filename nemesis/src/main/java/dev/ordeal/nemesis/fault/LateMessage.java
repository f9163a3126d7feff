package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.Link;

/// One message that is to be late: the first of its kind on its link from a time on. Unlike a number, this finds the message again after
/// shrinking has removed others.
///
/// @param messageKind its first words or bytes, as in the event `send KIND`
/// @param afterNanos since the beginning of the strike
public record LateMessage(Link link, String messageKind, long afterNanos, long delayNanos) {
    public LateMessage {
        if (afterNanos < 0) {
            throw new IllegalArgumentException("afterNanos must not be negative: " + afterNanos);
        }
        requireDelay(delayNanos);
    }

    static void requireDelay(long nanos) {
        if (nanos < 1 || nanos > Strike.DAY_NANOS) {
            throw new IllegalArgumentException(
                    "a message can be late by 1 ns to a day, not by %s ns".formatted(nanos));
        }
    }
}
