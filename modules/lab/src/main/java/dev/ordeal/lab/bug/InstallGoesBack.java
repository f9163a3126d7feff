package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Position;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Installs a snapshot even if it is older than the applied state (openraft 0.7.3). The state goes back in time, and the log
/// loses acknowledged entries.
final class InstallGoesBack implements Hooks {
    static final Bug BUG =
            new Bug(
                    "install-goes-back",
                    "a snapshot that is older than the applied state is installed",
                    "openraft 0.7.3",
                    "Rules.mayInstall (§7)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate a follower, delay and duplicate the snapshot for it",
                    InstallGoesBack::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean mayInstall(Position last, long commit) {
            return true;
        }
    }
}
