package dev.ordeal.checker.reach;

import dev.ordeal.checker.events.MemberRequest.Role;
import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.reach.Disturbance.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Voters that are healthy and connected to each other, and enough to serve.
///
/// @param reachable the members, and the other nodes that may be the leader and are not cut off from them
/// @param others the state of each other node, such as `paused`
public record HealthyQuorum(
        List<String> members, List<String> reachable, SortedMap<String, String> others) {
    private static final String REMOVED = "removed and ";
    private static final String RUNNING = "running";
    private static final Map<Kind, String> STATES =
            Map.of(Kind.PAUSED, "paused", Kind.DOWN, "down");

    /// Finds the quorum that must serve under these disturbances; empty if the promise does not cover them.
    static Optional<HealthyQuorum> find(
            ServicePromise promise, Voters voters, List<Disturbance> inForce) {
        SortedMap<String, String> others = new TreeMap<>();
        Set<Direction> cut = new HashSet<>();
        for (Disturbance disturbance : inForce) {
            if (disturbance.kind() == Kind.UNCLEAR) {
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
        List<String> members =
                findLargestClique(
                        List.of(),
                        running.stream()
                                .filter(node -> voters.isCertainly(node, Role.VOTER))
                                .toList(),
                        cut);
        List<String> reachable = new ArrayList<>(members);
        List<String> connected = new ArrayList<>(members);
        for (String node : running.stream().filter(it -> !members.contains(it)).toList()) {
            int cutDirections =
                    members.stream()
                            .mapToInt(member -> countCutDirections(node, member, cut))
                            .sum();
            if (cutDirections == 2 * members.size()) {
                others.put(node, "cut off");
                continue;
            }
            if ((cutDirections > 0 && !promise.coversPartialPartitions())
                    || (voters.mayDisrupt(node) && !promise.coversRemovedNodes())) {
                return Optional.empty();
            }
            others.put(node, cutDirections > 0 ? "partly cut off" : RUNNING);
            if (cutDirections == 0) {
                connected.add(node);
            }
            if (mayVote(node, voters)) {
                reachable.add(node);
            }
        }
        others.replaceAll((node, state) -> describeRole(node, voters) + state);
        // A node whose role is in doubt is not counted on, but against the members if it is away.
        int absentVoters =
                voters.list(node -> mayVote(node, voters) && !connected.contains(node)).size();
        boolean isPromised =
                members.size() > absentVoters
                        && (!promise.needsMoreThanMajority() || members.size() >= promise.quorum());
        return isPromised
                ? Optional.of(new HealthyQuorum(members, reachable, others))
                : Optional.empty();
    }

    /// Whether the members can elect a leader whichever of them have the newest log. One that is never elected may have it alone, and
    /// then refuse its vote to all others.
    public boolean canAlwaysElect(ServicePromise promise) {
        long electable =
                members.stream().filter(node -> !promise.neverElected().contains(node)).count();
        return electable == members.size() || 2 * electable > promise.countVoters();
    }

    /// Whether a node that was removed from the members runs beside them.
    boolean hasRunningRemovedNode() {
        return others.containsValue(REMOVED + RUNNING);
    }

    private static boolean mayVote(String node, Voters voters) {
        return voters.isInDoubt(node) || voters.isCertainly(node, Role.VOTER);
    }

    /// Returns the words that come before the state of a node, such as `removed and `; none for a voter.
    private static String describeRole(String node, Voters voters) {
        if (voters.isInDoubt(node)) {
            return "joining or leaving, and ";
        }
        if (voters.isCertainly(node, Role.VOTER)) {
            return "";
        }
        return voters.isCertainly(node, Role.LEARNER) ? "a learner and " : REMOVED;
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
