package dev.ordeal.lab.bug;

import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Votes for a new leader without waiting for the end of the old one's lease. Usually the voters of the pre-vote wait anyway,
/// because they remember the leader; a node that has just restarted does not.
final class LeaseForgotten implements NeedsLeases {
    static final Bug BUG =
            new Bug(
                    "lease-forgotten",
                    "a node that has just started votes at once, although it may have extended a lease before",
                    "a classic",
                    "Rules.mayReplaceLeader (thesis §4.2.3, §6.4.1)",
                    List.of(Check.LINEARIZABILITY),
                    "restart the followers and cut off the leader while its lease runs",
                    LeaseForgotten::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayReplaceLeader(
                    long ticksSinceLeader, boolean transfer, Settings settings) {
                return true;
            }
        };
    }
}
