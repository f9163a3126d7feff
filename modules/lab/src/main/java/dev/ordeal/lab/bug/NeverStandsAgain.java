package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets only servers stand that have not heard from a leader since their start. When the leader ends, nobody follows.
final class NeverStandsAgain implements Hooks {
    static final Bug BUG =
            new Bug(
                    "never-stands-again",
                    "a server that has followed a leader never starts an election",
                    "a classic",
                    "Rules.mayStartElection (§5.2)",
                    List.of(Check.INVARIANTS),
                    "kill the leader",
                    NeverStandsAgain::new);

    private boolean followed;

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean movesTerm(Message message) {
                followed |= message instanceof Message.AppendEntries;
                return super.movesTerm(message);
            }

            @Override
            public boolean mayStartElection(NodeId node, Membership inForce, Membership before) {
                return !followed && super.mayStartElection(node, inForce, before);
            }
        };
    }
}
