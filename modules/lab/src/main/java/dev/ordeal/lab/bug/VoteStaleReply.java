package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Counts votes that were given in an older term (akka-raft#47).
final class VoteStaleReply implements Hooks {
    static final Bug BUG =
            new Bug(
                    "vote-stale-reply",
                    "votes from an older term count",
                    "akka-raft#47",
                    "Rules.mayCountVote (§5.2)",
                    List.of(Check.ELECTION_SAFETY),
                    "messages delayed by more than the election time-out",
                    VoteStaleReply::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean mayCountVote(long voteTerm, long term) {
            return voteTerm <= term;
        }
    }
}
