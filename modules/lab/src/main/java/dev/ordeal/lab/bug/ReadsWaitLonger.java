package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Compares with < instead of <=. Every read waits for the next heartbeat.
final class ReadsWaitLonger implements Hooks {
    static final Bug BUG =
            new Bug(
                    "reads-wait-longer",
                    "a read waits for one round of answers more than necessary",
                    "a classic",
                    "Rules.isStillLeader (§8; thesis §6.4)",
                    List.of(Check.INVARIANTS),
                    "reads",
                    ReadsWaitLonger::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isStillLeader(long readRound, long roundOfQuorum) {
                return roundOfQuorum > readRound;
            }
        };
    }
}
