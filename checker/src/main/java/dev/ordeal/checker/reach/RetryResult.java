package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The event that a probe has repeated each kind of change at a node that was serving, in the situation of one of the
/// [mistakes about retries][Mistake#OF_RETRIES].
///
/// @param requests how many it has repeated
public record RetryResult(Mistake mistake, long requests) {
    public NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.RETRIES_PROBED.at(
                timeNanos, new TreeMap<>(Map.of("mistake", mistake.id(), "requests", requests)));
    }

    static List<RetryResult> readAll(History history) {
        List<RetryResult> results = new ArrayList<>();
        for (Own event : OwnEvent.RETRIES_PROBED.streamIn(history).toList()) {
            if (event.value().get("requests") instanceof Number requests) {
                Mistake.withId(String.valueOf(event.value().get("mistake")))
                        .map(mistake -> new RetryResult(mistake, requests.longValue()))
                        .ifPresent(results::add);
            }
        }
        return results;
    }
}
