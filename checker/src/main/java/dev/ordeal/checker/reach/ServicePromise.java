package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.MembersSeen;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The part of a [Goal] that says when the system must serve although some of its nodes are away.
///
/// @param nodes all nodes of the cluster; each of them takes clients
/// @param quorum how many voters must be healthy and connected; at least a majority
/// @param coversPartialPartitions whether it also holds if another node reaches only some of the quorum, or only in one direction
/// @param coversRemovedNodes whether it also holds beside a node that was removed from the members and keeps running
/// @param isDeclared false if it holds only in a run in which [the leader has changed][Failovers]
/// @param hasDirectClients whether a client is known to talk to its own node only, so that silence cannot come from a client library
/// @param learners those of the nodes that never vote
/// @param neverElected those that vote, but never lead
public record ServicePromise(
        List<String> nodes,
        int quorum,
        boolean coversPartialPartitions,
        boolean coversRemovedNodes,
        boolean isDeclared,
        boolean hasDirectClients,
        List<String> learners,
        List<String> neverElected) {
    public ServicePromise {
        nodes = List.copyOf(nodes);
        learners = List.copyOf(learners);
        neverElected = List.copyOf(neverElected);
    }

    public int countVoters() {
        return nodes.size() - learners.size();
    }

    public boolean needsMoreThanMajority() {
        return quorum > countVoters() / 2 + 1;
    }

    /// Whether the other nodes are a quorum while one is away.
    public boolean canSpareNode() {
        return quorum < countVoters();
    }

    Map<String, Object> toFields() {
        Map<String, Object> fields =
                new TreeMap<>(
                        Map.of(
                                "nodes", nodes,
                                "quorum", quorum,
                                "coversPartialPartitions", coversPartialPartitions,
                                "coversRemovedNodes", coversRemovedNodes,
                                "isDeclared", isDeclared,
                                "hasDirectClients", hasDirectClients));
        if (!learners.isEmpty() || !neverElected.isEmpty()) {
            fields.putAll(Map.of("learners", learners, "neverElected", neverElected));
        }
        return fields;
    }

    /// Reads what [#toFields] has made; null if the goal has no such part.
    static @Nullable ServicePromise read(@Nullable Object stored) {
        if (!(stored instanceof Map<?, ?> fields
                && fields.get("nodes") instanceof List<?> nodes
                && fields.get("quorum") instanceof Number quorum)) {
            return null;
        }
        return new ServicePromise(
                MembersSeen.readNames(nodes),
                quorum.intValue(),
                Boolean.TRUE.equals(fields.get("coversPartialPartitions")),
                Boolean.TRUE.equals(fields.get("coversRemovedNodes")),
                Boolean.TRUE.equals(fields.get("isDeclared")),
                Boolean.TRUE.equals(fields.get("hasDirectClients")),
                MembersSeen.readNames(fields.get("learners")),
                MembersSeen.readNames(fields.get("neverElected")));
    }
}
