package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import java.util.Map;

/// The event that says that a test's own clients chose the operations and their nodes, so that the runner could send no probes.
public final class UnprobedLoad {
    private static final String EVENT = "unprobed-load";

    private UnprobedLoad() {}

    public static NemesisEvent toEvent(long timeNanos) {
        return new Foreign(timeNanos, EVENT, Map.of());
    }

    public static boolean isIn(History history) {
        return history.nemesis(Foreign.class).anyMatch(event -> event.f().equals(EVENT));
    }
}
