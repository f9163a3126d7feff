package dev.ordeal.workloads.run.probes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Disruptions;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the node that a held strike isolates.
final class VictimChoice {
    private final Disruptions disruptions;
    private final ProbeCalls calls;
    private final boolean knowsLeader;

    /// The voters in the order in which they are isolated as followers. It begins with the next node for the next seed, so that a
    /// series of seeds finds a mistake that only one node makes.
    private final List<NodeId> followerOrder;

    /// How often each node was hit as a follower or, if the leader is unknown, at all. Each kind of fault has its own counts, so
    /// that a kill or a pause does not take a node's turn to be cut off.
    private final Map<String, Map<NodeId, Integer>> hitsByKind = new HashMap<>();

    /// The number of held strikes so far, by the kind of their fault.
    private final Map<String, Integer> strikesByKind = new HashMap<>();

    /// Whether nobody takes over from the leader, so that only followers are worth isolating for long.
    private boolean hasFixedLeader;

    /// The nodes during whose isolation nobody took over. If the system does not tell its leader, one of them is the fixed leader.
    private List<NodeId> possibleLeaders = List.of();

    /// The sizes of the groups in which the leader has yet to be cut off, besides alone.
    private final List<Integer> unprobedSides;

    private boolean hasProbedLeaderAlone;

    VictimChoice(
            RunSpec spec,
            Disruptions disruptions,
            ProbeCalls calls,
            boolean knowsLeader,
            boolean hasFixedLeader,
            List<Integer> leaderSides) {
        this.unprobedSides = new ArrayList<>(leaderSides);
        this.disruptions = disruptions;
        this.calls = calls;
        this.knowsLeader = knowsLeader;
        this.hasFixedLeader = hasFixedLeader;
        followerOrder =
                new ArrayList<>(Goals.findRoles(spec).selectVoters(spec.services().clientNodes()));
        Collections.rotate(followerOrder, -Math.floorMod(spec.seed(), followerOrder.size()));
    }

    /// Aims the first held strike of a kind at the leader, and the next two at followers. Added strikes take both in turn. If the
    /// leader is unknown, all nodes take turns, beginning with the one that has last acknowledged a change. A partition into halves first
    /// cuts the leader off together with followers.
    ///
    /// @param hasLaterStrike whether another held strike of its kind follows
    Course aim(Strike strike, Course drawn, Optional<NodeId> leader, boolean hasLaterStrike) {
        if (disruptions.cutsGroups(strike.fault())
                && leader.isPresent()
                && !hasFixedLeader
                && !unprobedSides.isEmpty()) {
            return cutOffWithFollowers(leader.get(), unprobedSides.getFirst());
        }
        int turn = strikesByKind.merge(strike.fault().kind(), 1, Integer::sum);
        List<NodeId> leaders = guessLeaders(leader);
        // The first follower of this seed may lead. It is deposed, and the later strike gets it.
        boolean isLeadersTurn =
                turn == 1
                        || (turn > 3 && turn % 2 == 0)
                        || (turn == 2
                                && hasLaterStrike
                                && leaders.contains(followerOrder.getFirst()));
        boolean hitsLeader =
                strike.fault().aimsAtTheLeader()
                        || (isLeadersTurn
                                && !hasFixedLeader
                                && disruptions
                                        .aimAt(leaders.getFirst(), strike.fault(), leader, 0)
                                        .isPresent());
        boolean hasRoles = knowsLeader || hasFixedLeader;
        Map<NodeId, Integer> hits =
                hitsByKind.computeIfAbsent(strike.fault().kind(), kind -> new HashMap<>());
        NodeId victim =
                (hasRoles ? followerOrder : calls.nodes())
                        .stream()
                                .filter(node -> !hasRoles || leaders.contains(node) == hitsLeader)
                                .min(Comparator.comparing(node -> hits.getOrDefault(node, 0)))
                                .orElse(leaders.getFirst());
        if (!hasRoles || !hitsLeader) {
            hits.merge(victim, 1, Integer::sum);
        }
        return disruptions.aimAt(victim, strike.fault(), leader, strike.choice()).orElse(drawn);
    }

    private Course cutOffWithFollowers(NodeId leader, int size) {
        Stream<NodeId> followers = followerOrder.stream().filter(node -> !node.equals(leader));
        return disruptions.cutOff(Stream.concat(Stream.of(leader), followers).limit(size).toList());
    }

    /// Notes that a probe has finished while the leader was cut off in a group of this size.
    void noteLeaderProbed(int size) {
        hasProbedLeaderAlone |= size == 1;
        unprobedSides.remove(Integer.valueOf(size));
    }

    boolean hasProbedLeaderAlone() {
        return hasProbedLeaderAlone;
    }

    /// Returns the leader that the system names, else the nodes that nobody has replaced, else the one that has last acknowledged a
    /// change. The last guess is the weakest, because followers may forward changes.
    List<NodeId> guessLeaders(Optional<NodeId> named) {
        if (knowsLeader && named.isPresent()) {
            return List.of(named.get());
        }
        return possibleLeaders.isEmpty() ? List.of(calls.nodes().getFirst()) : possibleLeaders;
    }

    /// Notes that no other node served while these were isolated.
    void noteNoFailover(List<NodeId> isolated) {
        hasFixedLeader = true;
        possibleLeaders = isolated;
    }

    boolean hasSeenNoFailover() {
        return !possibleLeaders.isEmpty();
    }

    boolean hasFixedLeader() {
        return hasFixedLeader;
    }
}
