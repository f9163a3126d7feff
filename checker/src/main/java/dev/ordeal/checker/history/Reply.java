package dev.ordeal.checker.history;

/// What an operation answers when it was done. With its [Denial], that says how to read `0`, `"OK"` or `{"rows": […]}`.
public enum Reply {
    /// A value that somebody wrote, or nothing.
    VALUE,
    /// A list of such values.
    ELEMENTS,
    /// A map of such values, by key or account.
    ENTRIES,
    /// A number or a name that the object made: a size, an id.
    NUMBER,
    /// True or false.
    TRUTH,
    /// Nothing that matters: a write is done whatever was there.
    RECEIPT,
    /// Whether its condition was met.
    SUCCESS,
    /// Whether it got a lock, or a fencing token.
    GRANT,
    /// Nothing, or whether there was something to delete, or what.
    REMOVAL,
    /// Nothing, or the new number.
    SUM,
    /// The steps of a transaction, with what they read.
    STEPS,
    /// Something that only the model understands.
    OWN;

    /// For an operation of which only the name is known.
    public static Reply usual(String f) {
        return switch (f) {
            case "read", "get", "dequeue", "pop", "poll", "receive", "peek" -> VALUE;
            case "swap", "get-and-set", "get-and-delete", "read-or-absent" -> VALUE;
            case "drain" -> ELEMENTS;
            case "size", "len", "generate" -> NUMBER;
            case "exists", "contains", "delete-if-present" -> TRUTH;
            case "write", "put", "set", "append", "enqueue", "push", "insert", "send" -> RECEIPT;
            case "cas", "put-if-absent", "compare-and-delete", "offer", "remove" -> SUCCESS;
            case "ack", "nack", "transfer", "release", "unlock", "refresh", "renew" -> SUCCESS;
            case "cas-or-same" -> SUCCESS;
            case "acquire", "lock" -> GRANT;
            case "delete" -> REMOVAL;
            case "add", "add-and-get", "increment", "decrement" -> SUM;
            case "txn" -> STEPS;
            default -> OWN;
        };
    }

    /// Whether the answer shows the object, and not what came of a change.
    boolean shows() {
        return this == VALUE || this == ELEMENTS || this == ENTRIES || this == NUMBER;
    }
}
