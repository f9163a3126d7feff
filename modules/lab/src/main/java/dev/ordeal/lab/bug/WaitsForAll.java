package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Takes a quorum for all voters. Nothing is wrong until one of them is down.
final class WaitsForAll implements Hooks {
    static final Bug BUG =
            new Bug(
                    "waits-for-all",
                    "an entry is committed only when all voters store it",
                    "a classic",
                    "Rules.isQuorum (§5.3)",
                    List.of(Check.INVARIANTS),
                    "a follower that is cut off",
                    WaitsForAll::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean isQuorum(int nodes, Membership members) {
                return nodes >= members.size();
            }
        };
    }
}
