package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.ReadReady;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Event;
import java.util.List;

/// Lets every node answer reads from the state that it has applied (jgroups-raft#208).
final class FollowerRead implements Hooks {
    static final Bug BUG =
            new Bug(
                    "follower-read",
                    "every node answers reads from its own state",
                    "jgroups-raft#208",
                    "reads go to the leader (§8; thesis §6.4)",
                    List.of(Check.LINEARIZABILITY),
                    "partition the cluster into a majority and a minority",
                    FollowerRead::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (!(event instanceof Event.Read)) return effects;
        return effects.stream()
                .map(effect -> effect instanceof Refused refused ? served(refused) : effect)
                .toList();
    }

    private static Effect served(Refused refused) {
        return new ReadReady(refused.requestId(), 0);
    }
}
