package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Clears the vote when a node steps down, even within a term (akka-raft#56). A candidate that steps down for the leader of its
/// term can then vote again in that term.
final class VoteReset implements Hooks {
    static final Bug BUG =
            new Bug(
                    "vote-reset",
                    "stepping down within a term clears the vote",
                    "raft-consensus and devMYC/raft; akka-raft#56",
                    "Rules.voteOnSteppingDown (§5.2)",
                    List.of(Check.ELECTION_SAFETY),
                    "four or five nodes, delayed messages, so that candidates compete",
                    VoteReset::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public @Nullable NodeId voteOnSteppingDown(long term, long newTerm, @Nullable NodeId vote) {
            return null;
        }
    }
}
