package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Checks only the candidate's log, not the vote that the node has already given in this term. Two candidates can win the same term.
final class VoteAgain implements Hooks {
    static final Bug BUG =
            new Bug(
                    "vote-again",
                    "a node votes for every candidate of a term that has an up-to-date log",
                    "a classic",
                    "Rules.mayVoteFor (§5.2)",
                    List.of(Check.ELECTION_SAFETY),
                    "delay messages, kill the leader: several nodes stand at the same time",
                    VoteAgain::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayVoteFor(NodeId candidate, @Nullable NodeId vote) {
                return true;
            }
        };
    }
}
