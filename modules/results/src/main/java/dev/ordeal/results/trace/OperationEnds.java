package dev.ordeal.results.trace;

import dev.ordeal.checker.events.EpisodeRecord;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Until when a client may have worked on an operation. One with an unknown outcome has no return, so its timeout counts.
public final class OperationEnds {
    private final long timeoutNanos;

    /// For the beginning of each episode, when its requests had ended. What follows are probes, which are not in the history.
    private final NavigableMap<Long, Long> requestsEnded = new TreeMap<>();

    public OperationEnds(History history, long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
        EpisodeRecord.allIn(history)
                .forEach(episode ->
                        requestsEnded.put(episode.beginNanos(), episode.recoveryNanos()));
    }

    /// When it returned; otherwise the latest time at which its client gave up.
    public long of(Operation operation) {
        if (operation.returnedNanos() != Operation.NEVER) {
            return operation.returnedNanos();
        }
        long timedOutNanos = operation.invokedNanos() + timeoutNanos;
        Map.Entry<Long, Long> episode = requestsEnded.floorEntry(operation.invokedNanos());
        return episode == null || episode.getValue() <= operation.invokedNanos()
                ? timedOutNanos
                : Math.min(timedOutNanos, episode.getValue());
    }
}
