package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;

/// Tells a node that refuses an operation, as a follower may, from one that could not be reached.
public final class Refusals {
    private Refusals() {}

    public static boolean isRefusal(History history, int operation) {
        return Call.isDeclined(history.operation(operation), history.errorKind(operation));
    }
}
