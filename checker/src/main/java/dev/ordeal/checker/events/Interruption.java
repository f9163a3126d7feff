package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.OwnEvent;
import java.util.TreeMap;

/// The fact that a signal such as Ctrl-C has stopped a run. During the load, [LoadEnded] says so, and afterwards an event of its own.
public final class Interruption {
    private Interruption() {}

    public static NemesisEvent afterLoad(long timeNanos) {
        return OwnEvent.INTERRUPTED.at(timeNanos, new TreeMap<>());
    }

    public static boolean isIn(History history) {
        return history.nemesis(LoadEnded.class).anyMatch(LoadEnded::wasInterrupted)
                || OwnEvent.INTERRUPTED.isIn(history);
    }
}
