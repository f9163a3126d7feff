package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a follower acknowledge the last index in its own log (CCF#6016). The leader then commits entries that this follower does
/// not have.
final class MatchTooHigh implements Hooks {
    static final Bug BUG =
            new Bug(
                    "match-too-high",
                    "a follower acknowledges its whole log, not only the part that the message compared",
                    "CCF#6016",
                    "Rules.match (§5.3)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate leaders with many uncommitted entries",
                    MatchTooHigh::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public long match(AppendEntries message, Log log) {
            return log.lastIndex();
        }
    }
}
