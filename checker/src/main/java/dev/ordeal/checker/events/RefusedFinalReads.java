package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The event that a run has stopped sending final reads to followers that refuse them. Other nodes have answered those reads.
public final class RefusedFinalReads {
    private RefusedFinalReads() {}

    /// Creates the event from the last error of each of those nodes, by its name.
    public static NemesisEvent event(long timeNanos, Map<String, String> errors) {
        return OwnEvent.REFUSED_FINAL_READS.at(timeNanos, new TreeMap<>(errors));
    }

    /// Returns the last error of each node that refused, by its name.
    public static SortedMap<String, String> in(History history) {
        SortedMap<String, String> errors = new TreeMap<>();
        OwnEvent.REFUSED_FINAL_READS
                .streamIn(history)
                .flatMap(event -> event.value().entrySet().stream())
                .forEach(node -> errors.put(node.getKey(), String.valueOf(node.getValue())));
        return errors;
    }
}
