package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Log;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Starts the log again after each installed snapshot, also if the log contained the snapshot's last entry. Late entries may arrive
/// while the snapshot is on its way. The follower confirms them, and loses them with the snapshot.
final class InstallDropsLog implements Hooks {
    static final Bug BUG =
            new Bug(
                    "install-drops-log",
                    "a follower that installs a snapshot drops the entries behind it",
                    "a classic",
                    "Rules.replacesLog (§7; Figure 13, InstallSnapshot 6)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "let entries arrive late and out of order while snapshots are frequent",
                    InstallDropsLog::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean replacesLog(Position last, Log log) {
                return true;
            }
        };
    }
}
