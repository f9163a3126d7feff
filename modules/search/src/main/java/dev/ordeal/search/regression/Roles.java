package dev.ordeal.search.regression;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultInjected;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Which node had which role in a run: `leader`, `follower-1`, or an instance of a service, such as `api-2`. After a change of the program
/// another node may lead, and the plan of a finding has to follow it.
///
/// @param nodes the name of the node of each role; empty if the roles are unknown
public record Roles(Map<String, String> nodes) {
    static final Roles UNKNOWN = new Roles(Map.of());

    private static final String LEADER = "leader";

    public Roles {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    /// The roles when the first fault was injected.
    static Roles in(History history, Services services) {
        Optional<NodeId> leader =
                leaderAtFirstFault(history).map(NodeId::new).filter(services.nodes()::contains);
        // The user's own names win over ours.
        boolean namesClash =
                services.nodes().stream()
                        .anyMatch(node -> node.name().matches("leader|follower-\\d+"));
        Map<String, String> nodes = new TreeMap<>();
        for (Service service : services.all()) {
            boolean hasLeader = !namesClash && leader.filter(service.nodes()::contains).isPresent();
            int number = 0;
            for (NodeId node : service.nodes()) {
                if (hasLeader) {
                    nodes.put(
                            leader.get().equals(node) ? LEADER : "follower-" + ++number,
                            node.name());
                } else {
                    nodes.put(
                            services.areNamed() ? node.name() : "replica-" + ++number, node.name());
                }
            }
        }
        return new Roles(nodes);
    }

    private static Optional<String> leaderAtFirstFault(History history) {
        long faultNanos =
                history.nemesis(FaultInjected.class)
                        .mapToLong(FaultInjected::timeNanos)
                        .min()
                        .orElse(0);
        return history.nemesis(LeaderSeen.class)
                .filter(seen -> seen.leader() != null)
                .reduce((earlier, later) -> later.timeNanos() <= faultNanos ? later : earlier)
                .map(LeaderSeen::leader);
    }

    Optional<String> leader() {
        return Optional.ofNullable(nodes.get(LEADER));
    }

    Map<String, String> byNode() {
        Map<String, String> roles = new TreeMap<>();
        nodes.forEach((role, node) -> roles.put(node, role));
        return roles;
    }

    /// Gives the role of a node that no longer exists to another instance of its service.
    Roles among(List<NodeId> existing) {
        Map<String, String> bound = new TreeMap<>(nodes);
        bound.replaceAll((role, node) ->
                existing.contains(new NodeId(node))
                        ? node
                        : Service.nodesNamed(node.replaceFirst("-\\d+$", ""), existing).stream()
                                .findFirst()
                                .map(NodeId::name)
                                .orElse(node));
        return new Roles(bound);
    }

    /// Maps each node to one of the same service, and the leader to that of another run if both are known.
    ///
    /// @param number selects the permutation; consecutive numbers go through all of a service
    Map<String, String> movedTo(Roles other, Services services, long number) {
        Map<String, String> moves = new TreeMap<>();
        for (Service service : services.all()) {
            List<String> sources =
                    new ArrayList<>(service.nodes().stream().map(NodeId::name).toList());
            List<String> targets = new ArrayList<>(sources);
            String oldLeader = leader().orElse("");
            String newLeader = other.leader().orElse("");
            if (sources.contains(oldLeader) && targets.remove(newLeader)) {
                sources.remove(oldLeader);
                moves.put(oldLeader, newLeader);
            }
            for (String source : sources) {
                int choices = targets.size();
                moves.put(source, targets.remove((int) (number % choices)));
                number /= choices;
            }
        }
        return moves;
    }
}
