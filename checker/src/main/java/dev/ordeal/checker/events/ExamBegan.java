package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import java.util.Map;
import java.util.Optional;

/// The event that a run begins to make a node of its healed cluster the leader. All later faults are for that.
public record ExamBegan(long timeNanos, String node) {
    private static final String EVENT = "exam";

    public NemesisEvent toEvent() {
        return new Foreign(timeNanos, EVENT, Map.of("node", node));
    }

    /// Empty if the run had no exam.
    public static Optional<ExamBegan> in(History history) {
        return history.nemesis(Foreign.class)
                .filter(event -> event.f().equals(EVENT))
                .map(event ->
                        new ExamBegan(event.timeNanos(), String.valueOf(event.value().get("node"))))
                .findFirst();
    }
}
