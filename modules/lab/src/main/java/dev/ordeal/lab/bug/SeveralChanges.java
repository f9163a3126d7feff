package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Allows several uncommitted membership changes at once (the Go course project that Ordeal grew from; jgroups-raft#175). The
/// first configuration and the last then differ by at least two servers, and their majorities need not overlap.
final class SeveralChanges implements Hooks {
    static final Bug BUG =
            new Bug(
                    "several-changes",
                    "a leader begins a membership change while another one is uncommitted",
                    "raft-consensus; jgroups-raft#175",
                    "Rules.isSettled (thesis §4.1)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ELECTION_SAFETY),
                    "several changes at once, isolate the leader",
                    SeveralChanges::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean isSettled(long configurationIndex, long commit) {
            return true;
        }
    }
}
