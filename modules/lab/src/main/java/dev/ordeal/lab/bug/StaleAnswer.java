package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Accepts responses from earlier terms. A follower may have replaced the entries that it acknowledged then, and an old read round
/// seems to confirm a new one.
final class StaleAnswer implements Hooks {
    static final Bug BUG =
            new Bug(
                    "stale-answer",
                    "a leader counts responses to its own earlier leadership",
                    "a classic",
                    "Rules.mayCountAnswer (§5.1)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "delay a follower's responses until the leader has been deposed and elected again",
                    StaleAnswer::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayCountAnswer(long answerTerm, long term) {
                return true;
            }
        };
    }
}
