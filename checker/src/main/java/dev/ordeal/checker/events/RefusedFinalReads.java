package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The event that a run has stopped sending final reads to followers that refuse them. Other nodes have answered those reads.
public final class RefusedFinalReads {
    private static final String EVENT = "refused-final-reads";

    private RefusedFinalReads() {}

    /// Creates the event from the last error of each of those nodes, by its name.
    public static NemesisEvent event(long timeNanos, Map<String, String> errors) {
        return new Foreign(timeNanos, EVENT, new TreeMap<>(errors));
    }

    /// Returns the last error of each node that refused, by its name.
    public static SortedMap<String, String> in(History history) {
        SortedMap<String, String> errors = new TreeMap<>();
        history.nemesis(Foreign.class)
                .filter(event -> event.f().equals(EVENT))
                .flatMap(event -> event.value().entrySet().stream())
                .forEach(node -> errors.put(node.getKey(), String.valueOf(node.getValue())));
        return errors;
    }
}
