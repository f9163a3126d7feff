package dev.ordeal.nemesis.system;

/// Whether another node takes over by itself when the leader is isolated. It decides what a run must have tested to be valid.
public enum Failover {
    /// The nodes elect a leader, or need none. A run with a fault that can isolate the leader is valid only if the others served
    /// without it.
    AUTOMATIC,

    /// The leader is fixed. A run does not wait for a failover, and says that it has not tested one.
    NONE,

    /// A run waits once for a failover. If none comes, it goes on as for [#NONE].
    UNKNOWN
}
