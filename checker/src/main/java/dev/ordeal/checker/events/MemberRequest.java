package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Foreign;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The event that says which role Ordeal wants a node to have from now on. Ordeal repeats its request until the leader shows that role,
/// and records only the first one. Every node is wanted as a voter at first.
public record MemberRequest(long timeNanos, String node, Role role) {
    private static final String EVENT = "member-request";

    public enum Role {
        VOTER,
        LEARNER,
        REMOVED,

        /// The target of a transfer of leadership. This does not replace the node's other role.
        LEADER;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public NemesisEvent toEvent() {
        return new Foreign(
                timeNanos, EVENT, new TreeMap<>(Map.of("node", node, "role", role.word())));
    }

    public static List<MemberRequest> allIn(History history) {
        return history.nemesis().stream().flatMap(event -> of(event).stream()).toList();
    }

    /// Reads an event; empty if it is of another kind.
    public static Optional<MemberRequest> of(NemesisEvent event) {
        if (event instanceof Foreign(long nanos, String f, var fields)
                && f.equals(EVENT)
                && fields.get("node") instanceof String node) {
            return Stream.of(Role.values())
                    .filter(role -> role.word().equals(fields.get("role")))
                    .findFirst()
                    .map(role -> new MemberRequest(nanos, node, role));
        }
        return Optional.empty();
    }
}
