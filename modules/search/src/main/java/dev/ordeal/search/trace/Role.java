package dev.ordeal.search.trace;

/// What a [Step] means for a fault. A reply has the role of its call.
public enum Role {
    COMMIT,
    /// A write outside a transaction, a published message, or a message that was not decoded.
    WRITE,
    /// A crash after any write of a transaction leaves the same state, so this one stands for the others.
    FIRST_IN_TRANSACTION,
    LATER_IN_TRANSACTION,
    /// Changes nothing, like the commit of a transaction that has only read.
    READ,
    /// To a client.
    ANSWER,
    /// An fsync or a rename.
    SYNC,
    /// Any other change of a file that lasts.
    FILE,
    /// A poll, a handshake, a temporary file, or what only a start or a fault causes.
    INCIDENTAL,
    /// The fault comes at a time.
    NO_EVENT;

    public boolean isEffect() {
        return this == COMMIT || this == WRITE || this == FIRST_IN_TRANSACTION;
    }

    public boolean changesData() {
        return isEffect() || this == SYNC || this == FILE;
    }
}
