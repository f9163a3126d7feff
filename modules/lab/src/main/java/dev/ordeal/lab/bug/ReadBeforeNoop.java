package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a new leader serve reads at its commit index before it has committed an entry of its own term (etcd#7331, tikv#6340).
/// That index may be lower than what its predecessor has already reported to clients.
final class ReadBeforeNoop implements Hooks {
    static final Bug BUG =
            new Bug(
                    "read-before-noop",
                    "a new leader serves reads before it has committed an entry of its own term",
                    "etcd#7331, tikv#6340",
                    "Rules.knowsWhatIsCommitted (§8; thesis §6.4)",
                    List.of(Check.LINEARIZABILITY),
                    "kill the leader every few seconds",
                    ReadBeforeNoop::new);

    @Override
    public Rules rules() {
        return new Wrong();
    }

    private static final class Wrong extends Rules {
        @Override
        public boolean knowsWhatIsCommitted(long termAtCommit, long term) {
            return true;
        }
    }
}
