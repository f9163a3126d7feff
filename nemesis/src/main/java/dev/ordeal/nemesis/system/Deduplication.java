package dev.ordeal.nemesis.system;

import java.util.function.Predicate;

/// For which operations a system promises that a client's latest request takes effect once, however often it is sent.
///
/// @param covers tests the name of an operation
/// @param isTurnedOff whether the user has said that the system makes no such promise, although those requests are numbered
public record Deduplication(Predicate<String> covers, boolean isTurnedOff) {
    public static final Deduplication NONE = new Deduplication(operation -> false, false);

    public static Deduplication of(TestedSystem system) {
        if (system instanceof RepeatedRequests) {
            return new Deduplication(operation -> true, false);
        }
        return system instanceof ClientSessions sessions ? sessions.deduplication() : NONE;
    }
}
