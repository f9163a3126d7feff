package dev.ordeal.checker.answers;

/// The rows of the [AnswerTable]: operations whose answers are read alike.
public enum Row {
    READ,
    ELEMENTS,
    ENTRIES,
    NUMBER,
    ID,
    /// A write that answers the value that it replaced.
    SWAP,
    EXISTS,
    WRITE,
    DELETE,
    SUM,
    CAS,
    LOCK,
    /// Any other change that may be refused: a release, an offer, a transfer.
    ATTEMPT,
    TRANSACTION,
    /// A change whose answers only the model understands.
    OWN_CHANGE,
    /// The same for an operation that may answer any value.
    OWN;

    /// Whether the answer shows the object, and not what came of a change.
    public boolean shows() {
        return switch (this) {
            case READ, ELEMENTS, ENTRIES, NUMBER, ID, SWAP -> true;
            default -> false;
        };
    }

    /// Whether it can find that its key is absent.
    boolean looksUp() {
        return this == READ || this == SWAP || this == EXISTS || this == DELETE;
    }

    boolean isConditional() {
        return this == CAS || this == LOCK || this == ATTEMPT;
    }

    public boolean isOwn() {
        return this == OWN || this == OWN_CHANGE;
    }
}
