package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.TimeoutNow;
import java.util.List;

/// Accepts the order to hand over, and never asks the other server to stand. The leader stays, and nothing is wrong.
final class TransferNeverAsks implements Hooks {
    static final Bug BUG =
            new Bug(
                    "transfer-never-asks",
                    "a transfer of the leadership never succeeds",
                    "a classic",
                    "Message.TimeoutNow (thesis §3.10)",
                    List.of(Check.RESTLESSNESS),
                    "transfer the leadership",
                    TransferNeverAsks::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return effects.stream()
                .filter(effect ->
                        !(effect instanceof Effect.Send(var to, var message)
                                && message instanceof TimeoutNow))
                .toList();
    }
}
