package dev.ordeal.checker.history;

import dev.ordeal.checker.history.NemesisEvent.Direction;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// Tells which nodes of a cluster reach each other while some links are cut.
public record Connectivity(Collection<String> nodes, Collection<Direction> cut) {
    /// Finds the nodes with which one node can exchange messages, also by way of others. They include that node.
    public Set<String> findComponent(String start) {
        Set<String> reached = new HashSet<>(Set.of(start));
        Deque<String> unvisited = new ArrayDeque<>(reached);
        while (!unvisited.isEmpty()) {
            String from = unvisited.remove();
            for (String node : nodes) {
                if (connects(from, node) && reached.add(node)) {
                    unvisited.add(node);
                }
            }
        }
        return reached;
    }

    /// Counts the nodes with which one node can exchange messages directly, itself included.
    public long countNeighbours(String node) {
        return nodes.stream().filter(peer -> connects(node, peer)).count();
    }

    public boolean isMajority(long count) {
        return 2 * count > nodes.size();
    }

    private boolean connects(String one, String other) {
        return !cut.contains(new Direction(one, other)) && !cut.contains(new Direction(other, one));
    }
}
