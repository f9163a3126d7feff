package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.TimeoutNow;
import java.util.List;

/// Hands over only to a server that has the whole log when the order arrives. For a server that catches up later, nothing happens.
final class TransferOnlyAtOnce implements Hooks {
    static final Bug BUG =
            new Bug(
                    "transfer-only-at-once",
                    "a transfer to a server that is behind never succeeds",
                    "a classic",
                    "Message.TimeoutNow (thesis §3.10)",
                    List.of(Check.INVARIANTS),
                    "transfer the leadership under load",
                    TransferOnlyAtOnce::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return event instanceof Event.TransferLeadership
                ? effects
                : effects.stream()
                        .filter(effect ->
                                !(effect instanceof Effect.Send(var to, var message)
                                        && message instanceof TimeoutNow))
                        .toList();
    }
}
