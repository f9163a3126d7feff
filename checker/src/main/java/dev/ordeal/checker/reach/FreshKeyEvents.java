package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import java.util.Map;

/// The event that says that a system has no keys beyond those of the load, so that keys cannot retire and probes must share them.
public final class FreshKeyEvents {
    private static final String FAILED = "fixed-keys";

    private FreshKeyEvents() {}

    public static NemesisEvent failed(long timeNanos) {
        return new Foreign(timeNanos, FAILED, Map.of("sentence", "a fresh key does not work"));
    }

    public static boolean hasFailed(History history) {
        return history.nemesis(Foreign.class).anyMatch(event -> event.f().equals(FAILED));
    }
}
