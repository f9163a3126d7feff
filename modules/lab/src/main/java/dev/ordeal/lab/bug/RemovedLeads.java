package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Keeps the leadership after this server has been removed from the members. An operator may switch the server off at any time.
final class RemovedLeads implements Hooks {
    static final Bug BUG =
            new Bug(
                    "removed-leads",
                    "a leader leads on after its own removal is committed",
                    "a classic",
                    "Rules.mayLeadOn (thesis §4.2.2)",
                    List.of(Check.ELECTION_SAFETY),
                    "remove the leader",
                    RemovedLeads::new);

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayLeadOn(NodeId node, Membership committed) {
                return true;
            }
        };
    }
}
