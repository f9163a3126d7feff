package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect.StoreEntries;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Keeps a configuration in force after its entry was removed from the log (openraft#1808). The server then counts other voters
/// than the rest of the cluster.
final class ConfigNotUndone implements Hooks {
    static final Bug BUG =
            new Bug(
                    "config-not-undone",
                    "a configuration stays in force after its entry was removed from the log",
                    "openraft#1808",
                    "Rules.isUndone (thesis §4.1)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ELECTION_SAFETY),
                    "isolate a leader that has just begun a change, heal",
                    ConfigNotUndone::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean isUndone(long configurationIndex, StoreEntries store) {
            return false;
        }
    }
}
