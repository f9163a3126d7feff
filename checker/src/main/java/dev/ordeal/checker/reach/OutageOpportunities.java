package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.Outcome;
import java.util.Set;

/// Decides whether an operation on one key was an opportunity during an [Outage].
///
/// A `place` or a `change` is an index into the operations on the key.
///
/// @param freshReadsFromNanos the time in the run from which reads must be up to date. An earlier read may lag, and so cannot
///     show that a change was lost
/// @param awaitsFinalReads whether the load is still going on, so that every key will be read again
record OutageOpportunities(KeyCalls key, long freshReadsFromNanos, boolean awaitsFinalReads) {
    /// A change counts for a crash if it was acknowledged at most so long before. An older one may have been flushed by a timer.
    static final long BEFORE_CRASH_NANOS = 1_000_000_000L;

    /// Changes without a unique value. If the outcome of one is unknown, it can explain the loss of another change.
    private static final Set<String> AMBIGUOUS =
            Set.of("transfer", "increment", "dequeue", "delete");

    /// Whether it is a read or a dequeue at an isolated node that began after the other nodes had acknowledged a change of its key.
    boolean readsNewerChange(int place, Outage outage) {
        if (!key.observes(place) || (key.changes(place) && !key.f(place).equals("dequeue"))) {
            return false;
        }
        long readNanos = key.call(place).fromNanos();
        for (int earlier = place - 1; earlier >= 0; earlier--) {
            Call change = key.call(earlier);
            if (change.fromNanos() < outage.inForceNanos()) {
                return false;
            }
            if (key.isOk(earlier)
                    && key.changes(earlier)
                    && change.toNanos() < readNanos
                    && !outage.hits(change.node())) {
                return true;
            }
        }
        return false;
    }

    /// Whether it is a change at a node that was cut off, whose loss a later read would have shown.
    boolean isCheckedChangeAtCutNode(int place, Outage outage) {
        return outage.disruption().kind() == Disruption.Kind.CUT
                && outage.didOthersWrite()
                && key.isUnconditional(place)
                && isReadBack(place, outage, outage.othersWroteNanos());
    }

    /// Whether it is a change right before a crash, whose loss a later read would have shown.
    boolean isCheckedChangeBeforeCrash(int place, Outage crash) {
        long acknowledgedNanos = key.call(place).toNanos();
        return key.isOk(place)
                && key.changes(place)
                && !key.f(place).equals("dequeue")
                && acknowledgedNanos >= crash.beganNanos() - BEFORE_CRASH_NANOS
                && acknowledgedNanos <= crash.inForceNanos()
                && isReadBack(place, crash, crash.inForceNanos());
    }

    /// Whether a read that began after this time shows whether the change has survived. No other operation may have overwritten the
    /// change, or be able to explain its absence.
    private boolean isReadBack(int change, Outage outage, long afterNanos) {
        // A node that acknowledges on its own would have done so long before the client gave up.
        Call sent = key.call(change);
        long answeredNanos =
                key.isOk(change)
                        ? sent.toNanos()
                        : Math.min(sent.toNanos(), sent.fromNanos() + Reach.MIN_ISOLATION_NANOS);
        long earliestNanos = Math.max(freshReadsFromNanos, Math.max(afterNanos, answeredNanos));
        for (int place = change + 1; place < key.size(); place++) {
            Call call = key.call(place);
            boolean isAtIsolatedNode =
                    outage.hits(call.node()) && call.toNanos() < outage.endedNanos();
            if (key.observes(place)
                    && key.isOk(place)
                    && call.fromNanos() > earliestNanos
                    && !isAtIsolatedNode) {
                return !mayEarlierOperationHide(change);
            }
            if (key.mayOverwrite(place) || isAmbiguous(place)) {
                return false;
            }
        }
        // The load may still overwrite the change, so the final reads are only trusted if no
        // earlier read can show it.
        boolean needsFinalRead = freshReadsFromNanos != Long.MIN_VALUE || !key.mayOverwrite(change);
        return awaitsFinalReads && needsFinalRead && !mayEarlierOperationHide(change);
    }

    private boolean isAmbiguous(int place) {
        return key.outcome(place) == Outcome.UNKNOWN && AMBIGUOUS.contains(key.f(place));
    }

    /// Whether an earlier operation may have taken effect after this change, and so hide its loss.
    private boolean mayEarlierOperationHide(int change) {
        long beganNanos = key.call(change).fromNanos();
        for (int place = change - 1; place >= 0; place--) {
            if (isAmbiguous(place)) {
                return true;
            }
            if (key.mayOverwrite(place)) {
                return !key.isOk(place) || key.call(place).toNanos() > beganNanos;
            }
        }
        return false;
    }
}
