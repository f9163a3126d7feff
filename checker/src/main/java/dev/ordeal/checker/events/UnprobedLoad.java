package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;

/// The event that says that a test's own clients chose the operations and their nodes, so that the runner could send no probes.
public final class UnprobedLoad {
    private UnprobedLoad() {}

    public static NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.UNPROBED_LOAD.at(timeNanos, Map.of());
    }

    public static boolean isIn(History history) {
        return OwnEvent.UNPROBED_LOAD.isIn(history);
    }
}
