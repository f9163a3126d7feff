package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import dev.ordeal.node.raft.Settings;
import java.util.List;

/// Never gives up a leadership, whoever answers. Clients of a leader that is cut off wait for it and do not look for the next one.
final class LeadsAlone implements Hooks {
    static final Bug BUG =
            new Bug(
                    "leads-alone",
                    "a leader that no majority answers leads on",
                    "etcd without CheckQuorum, its default for years",
                    "Rules.hearsQuorum (thesis §6.2)",
                    List.of(Check.INVARIANTS),
                    "isolate the leader for longer than an election time-out",
                    LeadsAlone::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean hearsQuorum(long ticksSinceQuorum, Settings settings) {
                return true;
            }
        };
    }
}
