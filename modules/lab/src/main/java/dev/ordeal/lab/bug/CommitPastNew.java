package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a follower commit up to the leader's commit index, whichever entries its log has there (copycat#265, scylladb#9965). It
/// applies entries that a later message would have replaced.
final class CommitPastNew implements Hooks {
    static final Bug BUG =
            new Bug(
                    "commit-past-new",
                    "a follower commits up to the end of its log, beyond the last entry in the message",
                    "copycat#265, scylladb#9965",
                    "Rules.followerCommit (§5.3)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate a leader with uncommitted entries, heal",
                    CommitPastNew::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public long followerCommit(AppendEntries message, Log log) {
            return Math.min(message.commit(), log.lastIndex());
        }
    }
}
