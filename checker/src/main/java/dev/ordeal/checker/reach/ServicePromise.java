package dev.ordeal.checker.reach;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The part of a [Goal] that says when the system must serve although some of its nodes are away.
///
/// @param nodes all nodes of the cluster; each of them votes and takes clients
/// @param quorum how many of them must be healthy and connected; at least a majority
/// @param coversPartialPartitions whether it also holds if another node reaches only some of the quorum, or only in one direction
/// @param coversRemovedNodes whether it also holds beside a node that was removed from the members and keeps running
/// @param isDeclared false if it holds only in a run in which [the leader has changed][Failovers]
/// @param hasDirectClients whether a client is known to talk to its own node only, so that silence cannot come from a client library
public record ServicePromise(
        List<String> nodes,
        int quorum,
        boolean coversPartialPartitions,
        boolean coversRemovedNodes,
        boolean isDeclared,
        boolean hasDirectClients) {
    public ServicePromise {
        nodes = List.copyOf(nodes);
    }

    /// Whether the other nodes are a quorum while one is away.
    public boolean canSpareNode() {
        return quorum < nodes.size();
    }

    Map<String, Object> toFields() {
        return new TreeMap<>(
                Map.of(
                        "nodes", nodes,
                        "quorum", quorum,
                        "coversPartialPartitions", coversPartialPartitions,
                        "coversRemovedNodes", coversRemovedNodes,
                        "isDeclared", isDeclared,
                        "hasDirectClients", hasDirectClients));
    }

    /// Reads what [#toFields] has made; null if the goal has no such part.
    static @Nullable ServicePromise read(@Nullable Object stored) {
        if (!(stored instanceof Map<?, ?> fields
                && fields.get("nodes") instanceof List<?> nodes
                && fields.get("quorum") instanceof Number quorum)) {
            return null;
        }
        return new ServicePromise(
                nodes.stream().map(String::valueOf).toList(),
                quorum.intValue(),
                Boolean.TRUE.equals(fields.get("coversPartialPartitions")),
                Boolean.TRUE.equals(fields.get("coversRemovedNodes")),
                Boolean.TRUE.equals(fields.get("isDeclared")),
                Boolean.TRUE.equals(fields.get("hasDirectClients")));
    }
}
