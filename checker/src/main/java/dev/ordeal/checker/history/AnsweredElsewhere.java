package dev.ordeal.checker.history;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The event which says that a change got its outcome from a repetition at another node. It precedes the completion, because the
/// invocation names only the node that was asked first.
///
/// @param command the name of the change, as in its invocation
public record AnsweredElsewhere(String command, String node) {
    public NemesisEvent toEvent(long timeNanos) {
        return OwnEvent.ANSWERED_ELSEWHERE.at(
                timeNanos, new TreeMap<>(Map.of("command", command, "node", node)));
    }

    static Optional<AnsweredElsewhere> of(NemesisEvent event) {
        return event instanceof NemesisEvent.Own own
                        && own.kind() == OwnEvent.ANSWERED_ELSEWHERE
                        && own.value().get("command") instanceof String command
                        && own.value().get("node") instanceof String node
                ? Optional.of(new AnsweredElsewhere(command, node))
                : Optional.empty();
    }
}
