package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Compares a snapshot's last index with the end of the log, but not the terms. A deposed leader with many entries that were never
/// committed keeps and applies them.
final class InstallTrustsIndex implements Hooks {
    static final Bug BUG =
            new Bug(
                    "install-trusts-index",
                    "a follower keeps its log if it is longer than a snapshot, whatever its entries are",
                    "a classic",
                    "Rules.replacesLog (§7)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate the leader while clients write, until its successor has a snapshot; heal",
                    InstallTrustsIndex::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean replacesLog(Position last, Log log) {
                return last.index() > log.lastIndex();
            }
        };
    }
}
