package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;

/// The event that says that a system has no keys beyond those of the load, so that keys cannot retire and probes must share them.
public final class FreshKeyEvents {
    private FreshKeyEvents() {}

    public static NemesisEvent failed(long timeNanos) {
        return OwnEvent.FIXED_KEYS.at(timeNanos, Map.of("sentence", "a fresh key does not work"));
    }

    public static boolean hasFailed(History history) {
        return OwnEvent.FIXED_KEYS.isIn(history);
    }
}
