package dev.ordeal.results.report.advice;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.results.report.findings.Access;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds reads that returned no value. If all reads of a run did so, they probably do not reach the data, as with a wrong path whose
/// 404 counts as absent. The verdict stays, because a store that drops every write leaves the same history.
public final class EmptyReads {
    /// With fewer reads after a write, as in a shrunk run, an ordinary stale read or lost write is the likelier cause.
    private static final int MIN_READS_AFTER_WRITE = 5;

    private EmptyReads() {}

    /// Returns a note if the run is violated, and no read returned a value although writes were acknowledged.
    public static Optional<String> describeIfAllAreEmpty(History history, Judgement judgement) {
        if (judgement.violated().isEmpty()) {
            return Optional.empty();
        }
        // For each key, the time at which its first write was acknowledged.
        Map<Integer, Long> writtenNanos = new HashMap<>();
        int readsAfterWrite = 0;
        for (int i = 0; i < history.size(); i++) {
            if (history.outcome(i) != Outcome.OK) {
                continue;
            }
            if (isEmptyRead(history, i)) {
                if (writtenNanos.getOrDefault(history.keyId(i), Long.MAX_VALUE)
                        < history.invokedNanos(i)) {
                    readsAfterWrite++;
                }
            } else if (isRead(history, i)) {
                return Optional.empty();
            } else if (!Access.writes(history.operation(i)).isEmpty()) {
                writtenNanos.merge(history.keyId(i), history.endedNanos(i), Math::min);
            }
        }
        return readsAfterWrite < MIN_READS_AFTER_WRITE
                ? Optional.empty()
                : Optional.of(
                        "No read ever returned a value, although %s came after an acknowledged write of their key. Check that reads ask for what was written: with  absent: [404],  a wrong path looks like an empty key"
                                .formatted(readsAfterWrite));
    }

    /// Whether the operation is a successful read that found nothing: no value, no elements, or a counter of 0.
    static boolean isEmptyRead(History history, int index) {
        return isRead(history, index)
                && history.outcome(index) == Outcome.OK
                && history.operation(index).result() instanceof Result.Value(var value)
                && (value == null
                        || (value instanceof Collection<?> elements && elements.isEmpty())
                        || (value instanceof Number number && number.longValue() == 0));
    }

    static boolean isRead(History history, int index) {
        return Operation.reads(history.f(index), history.argument(index));
    }
}
