package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Persisted;
import java.util.List;

/// Starts with term 0 and without a vote after every restart (PySyncObj#202). The cluster then uses the same terms again.
final class TermReset implements Hooks {
    static final Bug BUG =
            new Bug(
                    "term-reset",
                    "the current term starts at 0 after a restart",
                    "PySyncObj#202",
                    "Figure 2, \"Persistent state\"",
                    List.of(Check.COMMIT_CONSISTENCY, Check.ACKNOWLEDGED_ELEMENTS),
                    "kill all nodes, start them one after the other",
                    TermReset::new);

    @Override
    public Persisted recovered(Persisted persisted) {
        return new Persisted(
                0, null, persisted.needed(), persisted.snapshot(), persisted.entries());
    }
}
