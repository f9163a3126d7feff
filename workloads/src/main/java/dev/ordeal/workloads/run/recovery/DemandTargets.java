package dev.ordeal.workloads.run.recovery;

import dev.ordeal.nemesis.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Makes sure that the demands of one kind, such as the writes, reach every node. Demands take the clients in turn and alternate
/// their kinds, so with some numbers of nodes and clients, a node would only ever get reads.
final class DemandTargets {
    /// A node is neglected once the others have had so many turns each since it was last asked.
    private static final int MAX_MISSED_TURNS = 3;

    /// The number of the latest demand that each node got.
    private final Map<NodeId, Integer> lastDemandByNode = new HashMap<>();

    private final int nodeCount;
    private int demands;
    private boolean hasNeglectedNode;

    DemandTargets(int nodeCount) {
        this.nodeCount = nodeCount;
    }

    /// Returns the node that must get the next demand; empty if any will do. The leader comes first. Once a node has been neglected,
    /// all nodes take turns.
    ///
    /// @param available the nodes to which a demand can be sent now
    /// @param leader null if none is known
    Optional<NodeId> choose(List<NodeId> available, @Nullable NodeId leader) {
        if (leader != null && available.contains(leader) && !lastDemandByNode.containsKey(leader)) {
            return Optional.of(leader);
        }
        Optional<NodeId> longestWaiting =
                available.stream().min(Comparator.comparingInt(this::lastDemandOf));
        hasNeglectedNode |=
                longestWaiting
                        .filter(node ->
                                demands - lastDemandOf(node) >= MAX_MISSED_TURNS * nodeCount)
                        .isPresent();
        return hasNeglectedNode ? longestWaiting : Optional.empty();
    }

    void noteAsked(NodeId node) {
        lastDemandByNode.put(node, ++demands);
    }

    private int lastDemandOf(NodeId node) {
        return lastDemandByNode.getOrDefault(node, 0);
    }
}
