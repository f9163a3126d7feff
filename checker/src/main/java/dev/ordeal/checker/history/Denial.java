package dev.ordeal.checker.history;

/// What it means that an operation answered `false`, or that there was nothing, as a status 404 does.
public enum Denial {
    /// There was nothing to read or to take, which is an answer like any other.
    NOTHING,
    /// `false` is the answer: a set had the element already, or another client had the lock.
    FALSE,
    /// The condition of the operation was not met, as of a compare-and-set: its refusal is an observation.
    MISMATCH,
    /// Nothing was changed, which says nothing about the object.
    NOT_DONE,
    /// It is for a model of somebody else to decide.
    UNKNOWN;

    /// Whether its answers may be any value, also `false`.
    boolean asksOrUnknown() {
        return this == NOTHING || this == UNKNOWN;
    }

    /// For an operation of which only the name is known.
    public static Denial usual(String f) {
        return switch (f) {
            case "read", "get", "dequeue", "pop", "poll", "receive", "drain" -> NOTHING;
            case "peek", "size", "len", "is-empty", "generate" -> NOTHING;
            case "cas" -> MISMATCH;
            case "write", "put", "set", "append", "delete", "increment", "decrement" -> NOT_DONE;
            case "enqueue", "push", "insert", "send", "ack", "nack", "transfer", "txn" -> NOT_DONE;
            case "acquire", "lock", "release", "unlock", "refresh", "renew" -> NOT_DONE;
            default -> UNKNOWN;
        };
    }
}
