package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Labels a snapshot with the position of the entry before its last one (redisraft#43). A node that starts from it applies the
/// last entry a second time.
final class SnapshotOffByOne implements Hooks {
    static final Bug BUG =
            new Bug(
                    "snapshot-off-by-one",
                    "a snapshot's last included index is one too low",
                    "redisraft#43",
                    "Rules.lastIncluded (§7, \"last included index\")",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "a small snapshot threshold, kill and restart",
                    SnapshotOffByOne::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public Position lastIncluded(Log log, long applied) {
            return super.lastIncluded(log, Math.max(log.base().index(), applied - 1));
        }
    }
}
