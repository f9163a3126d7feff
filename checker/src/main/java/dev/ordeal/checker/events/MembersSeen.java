package dev.ordeal.checker.events;

import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.Own;
import dev.ordeal.checker.history.OwnEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The event that says which members the leader of the highest term lists. From the first change of the members or the leader on, Ordeal
/// keeps asking, and records each answer that differs from the one before. A leader may list a change that is not committed yet.
///
/// @param leader null if no node said that it leads; the lists are empty then
/// @param previousUntilNanos when the last question began that still got the previous answer
public record MembersSeen(
        long timeNanos,
        @Nullable String leader,
        long term,
        List<String> voters,
        List<String> learners,
        long previousUntilNanos) {
    public MembersSeen {
        voters = List.copyOf(voters);
        learners = List.copyOf(learners);
    }

    /// The role that the lists give a node, which is never [Role#LEADER].
    public Role roleOf(String node) {
        if (voters.contains(node)) {
            return Role.VOTER;
        }
        return learners.contains(node) ? Role.LEARNER : Role.REMOVED;
    }

    public NemesisEvent toEvent() {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        if (leader != null) {
            fields.put("leader", leader);
            fields.put("term", term);
            fields.put("voters", voters);
            fields.put("learners", learners);
        }
        fields.put("previousUntil", previousUntilNanos);
        return OwnEvent.MEMBERS_SEEN.at(timeNanos, fields);
    }

    /// Reads an event; empty if it is of another kind.
    public static Optional<MembersSeen> of(NemesisEvent event) {
        if (event instanceof Own(long nanos, OwnEvent kind, var fields)
                && kind == OwnEvent.MEMBERS_SEEN
                && fields.get("previousUntil") instanceof Number previousUntil) {
            return Optional.of(
                    new MembersSeen(
                            nanos,
                            fields.get("leader") instanceof String leader ? leader : null,
                            fields.get("term") instanceof Number term ? term.longValue() : 0,
                            readNames(fields.get("voters")),
                            readNames(fields.get("learners")),
                            previousUntil.longValue()));
        }
        return Optional.empty();
    }

    /// Reads a stored list of nodes; empty if there is none.
    public static List<String> readNames(@Nullable Object stored) {
        return stored instanceof List<?> names
                ? names.stream().map(String::valueOf).toList()
                : List.of();
    }
}
