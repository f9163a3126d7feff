package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.util.Collection;
import java.util.List;

/// The nodes to which a system gives a lesser role for good. All others vote, and may lead.
///
/// @param learners see [Membership#permanentLearners]
/// @param neverElected see [Leadership#neverElected]
public record NodeRoles(List<NodeId> learners, List<NodeId> neverElected) {
    public static final NodeRoles EQUAL = new NodeRoles(List.of(), List.of());

    public NodeRoles {
        learners = List.copyOf(learners);
        neverElected = List.copyOf(neverElected);
    }

    /// Returns the roles that a system declares for these nodes.
    ///
    /// @param system a [TestedSystem], or one that exists only in the simulator
    public static NodeRoles of(Object system, Collection<NodeId> nodes) {
        List<NodeId> learners =
                system instanceof Membership members ? members.permanentLearners() : List.of();
        List<NodeId> neverElected =
                system instanceof Leadership leadership ? leadership.neverElected() : List.of();
        return new NodeRoles(
                nodes.stream().filter(learners::contains).toList(),
                nodes.stream().filter(neverElected::contains).toList());
    }

    public boolean votes(NodeId node) {
        return !learners.contains(node);
    }

    public boolean mayLead(NodeId node) {
        return votes(node) && !neverElected.contains(node);
    }

    /// Selects those of these nodes that vote, in the same order.
    public List<NodeId> selectVoters(Collection<NodeId> nodes) {
        return nodes.stream().filter(this::votes).toList();
    }
}
