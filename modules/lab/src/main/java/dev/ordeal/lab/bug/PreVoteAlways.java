package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message;
import java.util.List;

/// Grants every pre-vote. A node that was cut off and cannot win begins an election all the same, and deposes the leader.
final class PreVoteAlways implements Hooks {
    static final Bug BUG =
            new Bug(
                    "pre-vote-always",
                    "every pre-vote is granted, so a node that cannot win deposes the leader",
                    "etcd before 3.4, which had no pre-vote by default",
                    "nothing that is about safety: disruptive servers (thesis §4.2.3, §9.6)",
                    List.of(Check.RESTLESSNESS, Check.INVARIANTS),
                    "nodes that return after a partition or a pause",
                    PreVoteAlways::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return effects.stream().map(PreVoteAlways::granted).toList();
    }

    private static Effect granted(Effect effect) {
        return effect instanceof Effect.Send(var to, Message.PreVote(long term, long asked, var no))
                ? new Effect.Send(to, new Message.PreVote(term, asked, true))
                : effect;
    }
}
