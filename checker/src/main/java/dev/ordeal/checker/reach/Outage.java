package dev.ordeal.checker.reach;

/// A [Disruption] as it happened.
///
/// @param leader the node that led when it began; empty if none is known to have led
/// @param beganNanos when the runner began to inject it
/// @param othersWroteNanos when a node that it spared first acknowledged a change that began during it; [Long#MAX_VALUE] if none did
/// @param probedNanos when its probe [finished][ProbeEvents#finished]; [#NOT_PROBED] if it did not
record Outage(
        Disruption disruption,
        String leader,
        long beganNanos,
        long inForceNanos,
        long endedNanos,
        long othersWroteNanos,
        long probedNanos) {
    static final long NOT_PROBED = Long.MIN_VALUE;

    boolean wasProbed() {
        return probedNanos != NOT_PROBED;
    }

    boolean isPause() {
        return disruption.kind() == Disruption.Kind.PAUSE;
    }

    /// Whether the fault was certainly still in force at this time. The record has its end a little late.
    boolean outlasts(long nanos) {
        return nanos <= probedNanos || nanos + Reach.MIN_ISOLATION_NANOS < endedNanos;
    }

    /// Whether a request ended while its node was still cut off, with an answer or with the client's timeout.
    /// In a record that [has no finished
    /// probes][Probing#needsFinishedProbes], half a second of silence counts as an answer.
    ///
    /// @param completedNanos when the client had an answer or gave up
    boolean wasDecidedInIsolation(Call call, long completedNanos) {
        return wasProbed()
                ? completedNanos <= probedNanos
                : call.toNanos() < endedNanos || outlasts(call.fromNanos());
    }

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
