package dev.ordeal.checker.history;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Marks a strike that deletes the data of its nodes. The kind of a fault that a user has defined does not tell that.
public final class DataLoss {

    private DataLoss() {}

    public static NemesisEvent toEvent(long timeNanos, int strikeId) {
        return OwnEvent.DATA_LOSS.at(timeNanos, Map.of("id", strikeId));
    }

    /// Returns the ids of the marked strikes.
    public static Set<Integer> strikesIn(History history) {
        return OwnEvent.DATA_LOSS
                .streamIn(history)
                .map(event -> event.value().get("id"))
                .filter(Number.class::isInstance)
                .map(id -> ((Number) id).intValue())
                .collect(Collectors.toSet());
    }
}
