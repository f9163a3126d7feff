package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Compares only the lengths of the logs, not their last terms (the family of jgroups-raft#251). An isolated leader with many
/// uncommitted entries then wins against servers that have the committed ones.
final class VoteIndexOnly implements Hooks {
    static final Bug BUG =
            new Bug(
                    "vote-index-only",
                    "only the length of a candidate's log decides whether it is up-to-date",
                    "the family of jgroups-raft#251",
                    "Rules.isUpToDate (§5.4.1)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ACKNOWLEDGED_ELEMENTS),
                    "isolate the leader, heal, kill the leader, repeatedly",
                    VoteIndexOnly::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean isUpToDate(Position candidateLast, Position last) {
            return candidateLast.index() >= last.index();
        }
    }
}
