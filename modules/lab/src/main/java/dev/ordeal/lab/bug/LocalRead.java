package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Lets a leader answer reads from its own state. It never checks with a quorum that it still leads, neither for a read nor
/// periodically (etcd#741, when etcd had neither check). A deposed leader then returns values that its successor has overwritten
/// long ago.
final class LocalRead implements Hooks {
    static final Bug BUG =
            new Bug(
                    "local-read",
                    "a leader answers reads from its own state, without checking with a quorum that it still leads",
                    "raft-consensus (Go course project); etcd#741",
                    "Rules.isStillLeader (§8; thesis §6.4) and Rules.hearsQuorum (thesis §6.2), which would hide it",
                    List.of(Check.LINEARIZABILITY),
                    "isolate or pause the leader, with clients on both sides",
                    LocalRead::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean isStillLeader(long readRound, long roundOfQuorum) {
            return true;
        }

        @Override
        public boolean hearsQuorum(long ticksSinceQuorum, Settings settings) {
            return true;
        }
    }
}
