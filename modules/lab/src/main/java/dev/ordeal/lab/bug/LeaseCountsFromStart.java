package dev.ordeal.lab.bug;

import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Measures the time without a leader from the start of the node, not from the leader's last message. The voters of the pre-vote
/// still wait, but a leader may extend its lease between the pre-vote and the vote.
final class LeaseCountsFromStart implements NeedsLeases {
    static final Bug BUG =
            new Bug(
                    "lease-counts-from-start",
                    "a voter does not wait for the end of a lease that it extended after its pre-vote",
                    "a classic",
                    "Rules.mayReplaceLeader (thesis §4.2.3, §6.4.1)",
                    List.of(Check.LINEARIZABILITY),
                    "cut off a leader for an election time-out, and reconnect it while its successor is being elected",
                    LeaseCountsFromStart::new);

    private long ticks;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (event instanceof Event.Tick(int passed)) ticks += passed;
        return effects;
    }

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayReplaceLeader(
                    long ticksSinceLeader, boolean transfer, Settings settings) {
                return super.mayReplaceLeader(ticks, transfer, settings);
            }
        };
    }
}
