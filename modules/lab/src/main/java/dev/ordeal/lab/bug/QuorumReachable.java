package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Event.Receive;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Treats a majority of the recently heard members as a majority of all, because silent members are assumed to be down. Each side
/// of a partition then becomes a cluster of its own.
final class QuorumReachable implements Hooks {
    static final Bug BUG =
            new Bug(
                    "quorum-reachable",
                    "a majority of the reachable members counts as a majority of all",
                    "a classic",
                    "Rules.isQuorum (§5.2, §5.3)",
                    List.of(Check.LINEARIZABILITY, Check.COMMIT_CONSISTENCY, Check.ELECTION_SAFETY),
                    "partition the cluster into a majority and a minority",
                    QuorumReachable::new);

    private final Map<NodeId, Long> heardAt = new HashMap<>();
    private long ticks;
    private long timeoutTicks;

    @Override
    public Settings settings(Settings settings) {
        timeoutTicks = settings.electionTicksMin();
        return settings;
    }

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (event instanceof Event.Tick(int passed)) ticks += passed;
        if (event instanceof Receive(var from, var message)) heardAt.put(from, ticks);
        return effects;
    }

    /// The number of reachable voters, including this node. After the start, every voter counts as reachable for one time-out.
    private long reachable(Membership members) {
        long others =
                members.voters().stream()
                        .filter(voter -> ticks - heardAt.getOrDefault(voter, 0L) < timeoutTicks)
                        .count();
        return 1 + others;
    }

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isQuorum(int nodes, Membership members) {
                return nodes > reachable(members) / 2;
            }
        };
    }
}
