package dev.ordeal.checker.events;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The event that says which role Ordeal wants a node to have from now on. Ordeal repeats its request until the leader shows that role,
/// and records only the first one. Every node is wanted as a voter at first.
///
/// @param isContested whether an earlier request for another role may still take effect, because it has had no answer
public record MemberRequest(long timeNanos, String node, Role role, boolean isContested) {
    private static final String CONTESTED = "contested";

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

    public MemberRequest(long timeNanos, String node, Role role) {
        this(timeNanos, node, role, false);
    }

    public NemesisEvent toEvent() {
        Map<String, @Nullable Object> fields =
                new TreeMap<>(Map.of("node", node, "role", role.word()));
        if (isContested) {
            fields.put(CONTESTED, true);
        }
        return OwnEvent.MEMBER_REQUEST.at(timeNanos, fields);
    }

    public static List<MemberRequest> allIn(History history) {
        return history.nemesis().stream().flatMap(event -> of(event).stream()).toList();
    }

    /// Reads an event; empty if it is of another kind.
    public static Optional<MemberRequest> of(NemesisEvent event) {
        if (event instanceof Own(long nanos, OwnEvent kind, var fields)
                && kind == OwnEvent.MEMBER_REQUEST
                && fields.get("node") instanceof String node) {
            return Stream.of(Role.values())
                    .filter(role -> role.word().equals(fields.get("role")))
                    .findFirst()
                    .map(role ->
                            new MemberRequest(nanos, node, role, fields.containsKey(CONTESTED)));
        }
        return Optional.empty();
    }
}
