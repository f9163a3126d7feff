package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Counts a learner towards a majority (RATIS-1960), although the majority is computed from the voters only. Entries are then
/// committed with one voter too few.
final class LearnerVotes implements Hooks {
    static final Bug BUG =
            new Bug(
                    "learner-votes",
                    "a learner counts towards a majority",
                    "RATIS-1960",
                    "Rules.counts (thesis §4.2.1)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "add a server, kill the leader",
                    LearnerVotes::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean counts(NodeId node, Membership members) {
            return members.contains(node);
        }
    }
}
