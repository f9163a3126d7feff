package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.OwnEvent;
import java.util.Map;
import java.util.Optional;

/// The event that a run begins to make a node of its healed cluster the leader. All later faults are for that.
public record ExamBegan(long timeNanos, String node) {
    public NemesisEvent toEvent() {
        return OwnEvent.EXAM.at(timeNanos, Map.of("node", node));
    }

    /// Empty if the run had no exam.
    public static Optional<ExamBegan> in(History history) {
        return OwnEvent.EXAM
                .streamIn(history)
                .map(event ->
                        new ExamBegan(event.timeNanos(), String.valueOf(event.value().get("node"))))
                .findFirst();
    }
}
