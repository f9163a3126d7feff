package dev.ordeal.nemesis.fault;

import static java.util.function.Predicate.not;

import dev.ordeal.nemesis.NodeId;
import java.util.List;
import java.util.Set;

/// The processes that a fault hits.
public enum Target {
    ONE,
    LEADER,
    /// The largest minority.
    MINORITY,
    ALL,
    /// One node that does not lead.
    FOLLOWER;

    Set<Control> needs(Control control) {
        return this == LEADER || this == FOLLOWER
                ? Set.of(control, Control.LEADER)
                : Set.of(control);
    }

    void requireSingleNode(String what) {
        if (this != ONE && this != LEADER && this != FOLLOWER) {
            throw new IllegalArgumentException(
                    what + " one node, the leader or a follower, not " + this);
        }
    }

    List<NodeId> victims(Choice choice) {
        List<NodeId> shuffled = choice.shuffled();
        return switch (this) {
            case ONE -> shuffled.subList(0, Math.min(1, shuffled.size()));
            case LEADER -> choice.leader().stream().toList();
            case MINORITY -> shuffled.subList(0, choice.minority());
            case ALL -> choice.nodes();
            case FOLLOWER ->
                    shuffled.stream()
                            .filter(node -> choice.leader().filter(not(node::equals)).isPresent())
                            .limit(1)
                            .toList();
        };
    }
}
