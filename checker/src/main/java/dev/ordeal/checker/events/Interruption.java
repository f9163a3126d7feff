package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import java.util.TreeMap;

/// The fact that a signal such as Ctrl-C has stopped a run. During the load, [LoadEnded] says so, and afterwards an event of its own.
public final class Interruption {
    private static final String EVENT = "interrupted";

    private Interruption() {}

    public static NemesisEvent afterLoad(long timeNanos) {
        return new Foreign(timeNanos, EVENT, new TreeMap<>());
    }

    public static boolean isIn(History history) {
        return history.nemesis(LoadEnded.class).anyMatch(LoadEnded::wasInterrupted)
                || history.nemesis(Foreign.class).anyMatch(event -> event.f().equals(EVENT));
    }
}
