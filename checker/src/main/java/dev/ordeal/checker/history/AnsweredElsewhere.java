package dev.ordeal.checker.history;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The event which says that a change got its outcome from a repetition at another node. It precedes the completion, because the
/// invocation names only the node that was asked first.
///
/// @param command the name of the change, as in its invocation
public record AnsweredElsewhere(String command, String node) {
    private static final String EVENT = "answered-elsewhere";

    public NemesisEvent toEvent(long timeNanos) {
        return new NemesisEvent.Foreign(
                timeNanos, EVENT, new TreeMap<>(Map.of("command", command, "node", node)));
    }

    static Optional<AnsweredElsewhere> of(NemesisEvent event) {
        return event instanceof NemesisEvent.Foreign foreign
                        && foreign.f().equals(EVENT)
                        && foreign.value().get("command") instanceof String command
                        && foreign.value().get("node") instanceof String node
                ? Optional.of(new AnsweredElsewhere(command, node))
                : Optional.empty();
    }
}
