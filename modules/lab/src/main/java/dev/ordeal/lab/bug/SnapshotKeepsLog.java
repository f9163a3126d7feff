package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Writes snapshots, but keeps all entries in memory. The log grows without limit.
final class SnapshotKeepsLog implements Hooks {
    static final Bug BUG =
            new Bug(
                    "snapshot-keeps-log",
                    "the log keeps the entries that a snapshot contains",
                    "a classic",
                    "Rules.replacedBy (§7)",
                    List.of(Check.INVARIANTS),
                    "many commands",
                    SnapshotKeepsLog::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public Position replacedBy(Position last, Log log) {
                return log.base();
            }
        };
    }
}
