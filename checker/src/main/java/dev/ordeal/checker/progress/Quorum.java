package dev.ordeal.checker.progress;

import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.progress.Disturbance.Kind;
import dev.ordeal.checker.reach.ServicePromise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Nodes that are healthy and connected to each other, and enough to serve.
///
/// @param reachable the members, and the nodes that are only partly cut off from them. Any of these may be the leader
/// @param others the state of each other node, such as `paused`
record Quorum(List<String> members, List<String> reachable, SortedMap<String, String> others) {
    private static final Map<Kind, String> STATES =
            Map.of(Kind.REMOVED, "removed", Kind.PAUSED, "paused", Kind.DOWN, "down");

    /// Finds the quorum that must serve under these disturbances; empty if the promise does not cover them.
    static Optional<Quorum> find(ServicePromise promise, List<Disturbance> inForce) {
        SortedMap<String, String> others = new TreeMap<>();
        Set<Direction> cut = new HashSet<>();
        for (Disturbance disturbance : inForce) {
            // Beside another fault, it would matter which nodes know of a removal.
            boolean isCovered =
                    disturbance.kind() == Kind.REMOVED
                            ? promise.coversRemovedNodes() && inForce.size() == 1
                            : disturbance.kind() != Kind.UNCLEAR;
            if (!isCovered) {
                return Optional.empty();
            }
            disturbance
                    .nodes()
                    .forEach(node ->
                            others.put(node, STATES.getOrDefault(disturbance.kind(), "cut off")));
            cut.addAll(disturbance.links());
        }
        List<String> running =
                promise.nodes().stream().filter(node -> !others.containsKey(node)).toList();
        List<String> members = findLargestClique(List.of(), running, cut);
        List<String> reachable = new ArrayList<>(members);
        for (String node : running) {
            if (members.stream().allMatch(member -> countCutDirections(node, member, cut) == 2)) {
                others.put(node, "cut off");
            } else if (!members.contains(node)) {
                others.put(node, "partly cut off");
                reachable.add(node);
            }
        }
        boolean isPromised =
                members.size() >= promise.quorum()
                        && (reachable.equals(members) || promise.coversPartialPartitions());
        return isPromised ? Optional.of(new Quorum(members, reachable, others)) : Optional.empty();
    }

    /// Extends a set of nodes that all reach each other by as many of the candidates as possible.
    private static List<String> findLargestClique(
            List<String> clique, List<String> candidates, Set<Direction> cut) {
        List<String> largest = clique;
        for (int i = 0; clique.size() + candidates.size() - i > largest.size(); i++) {
            String node = candidates.get(i);
            List<String> extended = new ArrayList<>(clique);
            extended.add(node);
            List<String> peers =
                    candidates.subList(i + 1, candidates.size()).stream()
                            .filter(peer -> countCutDirections(node, peer, cut) == 0)
                            .toList();
            List<String> found = findLargestClique(extended, peers, cut);
            if (found.size() > largest.size()) {
                largest = found;
            }
        }
        return largest;
    }

    private static int countCutDirections(String node, String peer, Set<Direction> cut) {
        return (cut.contains(new Direction(node, peer)) ? 1 : 0)
                + (cut.contains(new Direction(peer, node)) ? 1 : 0);
    }
}
