package dev.ordeal.checker.reach;

/// A [Disruption] as it happened.
///
/// @param leader the node that led when it began; empty if none is known to have led
/// @param beganNanos when the runner began to inject it
/// @param othersWroteNanos when a node that it spared first acknowledged a change that began during it; [Long#MAX_VALUE] if none did
record Outage(
        Disruption disruption,
        String leader,
        long beganNanos,
        long inForceNanos,
        long endedNanos,
        long othersWroteNanos) {
    boolean hits(String node) {
        return disruption.victims().contains(node);
    }

    boolean hitsLeader() {
        return hits(leader);
    }

    boolean didOthersWrite() {
        return othersWroteNanos < endedNanos;
    }

    /// Whether the run gave up waiting for a failover: the other nodes acknowledged no change within the time limit.
    boolean didFailoverTimeOut() {
        return !didOthersWrite() && endedNanos - inForceNanos >= Reach.UNDECLARED_FAILOVER_NANOS;
    }
}
