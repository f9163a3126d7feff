package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Votes for nobody twice. If its first answer is lost, the candidate needs another election.
final class VotesOnce implements Hooks {
    static final Bug BUG =
            new Bug(
                    "votes-once",
                    "a voter refuses the candidate that it has voted for when the candidate asks again",
                    "a classic",
                    "Rules.mayVoteFor (Figure 2, RequestVote 2)",
                    List.of(Check.INVARIANTS),
                    "lost or repeated messages",
                    VotesOnce::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayVoteFor(NodeId candidate, @Nullable NodeId vote) {
                return vote == null;
            }
        };
    }
}
