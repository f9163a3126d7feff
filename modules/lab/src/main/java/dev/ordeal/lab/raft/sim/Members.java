package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import java.util.List;

/// Converts the names of a run's nodes to those of the service's members.
final class Members {
    private final List<NodeId> nodes;
    private final List<dev.ordeal.node.raft.NodeId> members;

    Members(List<NodeId> nodes) {
        this.nodes = nodes;
        this.members = nodes.stream().map(Members::raftId).toList();
    }

    static dev.ordeal.node.raft.NodeId raftId(NodeId node) {
        return new dev.ordeal.node.raft.NodeId(node.name());
    }

    List<dev.ordeal.node.raft.NodeId> all() {
        return members;
    }

    /// The member's name. It is kept, because every message needs it.
    dev.ordeal.node.raft.NodeId of(NodeId node) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).equals(node)) {
                return members.get(i);
            }
        }
        return raftId(node);
    }
}
