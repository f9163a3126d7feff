package dev.ordeal.virtual.protocol;

/// What a request does to the data of its server. Requests that are sent together have the last of their effects in this order.
public enum CallEffect {
    /// A handshake, a setting or a savepoint.
    NONE,
    BEGIN,
    READ,
    ROLLBACK,
    COMMIT,
    /// Hands a message to a broker.
    PUBLISH,
    /// Any request that is not known to leave the data as it is.
    WRITE
}
