package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets learners and removed servers start elections. They raise the terms of the members and depose a working leader.
final class OutsiderStands implements Hooks {
    static final Bug BUG =
            new Bug(
                    "outsider-stands",
                    "a server that is no voter starts elections",
                    "a classic",
                    "Rules.mayStartElection (thesis §4.2.2)",
                    List.of(Check.ELECTION_SAFETY),
                    "remove a server while it is cut off, or add one",
                    OutsiderStands::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayStartElection(NodeId node, Membership inForce, Membership before) {
                return true;
            }
        };
    }
}
