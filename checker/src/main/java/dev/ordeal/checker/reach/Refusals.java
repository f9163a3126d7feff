package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.ErrorKind;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;

/// Tells a node that refuses an operation, as a follower may, from one that could not be reached.
public final class Refusals {
    private Refusals() {}

    public static boolean isRefusal(History history, int operation) {
        return Call.isDeclined(history.operation(operation), history.errorKind(operation));
    }

    /// The same for an operation that is not in a history yet.
    public static boolean isRefusal(String f, Outcome outcome, String error, ErrorKind errorKind) {
        return Call.isDeclined(f, outcome, error, errorKind);
    }
}
