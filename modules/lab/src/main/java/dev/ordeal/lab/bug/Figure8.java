package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Commits an entry of an earlier term as soon as a quorum stores it (logcabin#44, nats-server#7955), as in Figure 8 of the
/// paper. A leader without that entry can still overwrite it.
final class Figure8 implements Hooks {
    static final Bug BUG =
            new Bug(
                    "figure-8",
                    "an entry of an earlier term is committed by counting replicas",
                    "logcabin#44, nats-server#7955",
                    "Rules.mayCommit (§5.4.2)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ACKNOWLEDGED_ELEMENTS),
                    "five nodes, kill and isolate leaders in turn",
                    Figure8::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean mayCommit(long entryTerm, long term) {
            return true;
        }
    }
}
