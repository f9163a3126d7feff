package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Keeps what a leader knew about a member that is removed and added again. The member has an empty disk, and never gets the entries
/// that the leader believes it to have.
final class ReturnKeepsMatch implements Hooks {
    static final Bug BUG =
            new Bug(
                    "return-keeps-match",
                    "a member that returns with an empty disk never gets the log",
                    "this service",
                    "Rules.mayHaveAnotherDisk (thesis §4.1)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.INVARIANTS),
                    "remove a server, and add it again at once with an empty disk",
                    ReturnKeepsMatch::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayHaveAnotherDisk(boolean wasRemoved) {
                return false;
            }
        };
    }
}
