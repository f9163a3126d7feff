package dev.ordeal.checker.events;

import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;
import java.util.TreeMap;

/// The event that a probe has sent the latest request of a process again, under its number. The copy is no operation of its own, so
/// the checks see one change, and find a second effect in the reads that follow.
///
/// @param node the one that got the copy
/// @param answer how the copy ended, in words
public record RepeatedRequest(long process, String node, String answer) {
    public NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.REQUEST_REPEATED.at(
                timeNanos,
                new TreeMap<>(Map.of("process", process, "node", node, "answer", answer)));
    }
}
