package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import java.util.List;

/// Confirms a transfer whenever it ends. An operator stops the old leader, and with it perhaps the new one.
final class TransferTrustsTerm implements Hooks {
    static final Bug BUG =
            new Bug(
                    "transfer-trusts-term",
                    "a transfer of the leadership is confirmed although another server was elected",
                    "our own service: any later term counted as success",
                    "Effect.TransferEnded (thesis §3.10)",
                    List.of(Check.INVARIANTS),
                    "transfer the leadership",
                    TransferTrustsTerm::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return effects.stream()
                .map(effect ->
                        effect instanceof Effect.TransferEnded(long requestId, boolean done)
                                ? new Effect.TransferEnded(requestId, true)
                                : effect)
                .toList();
    }
}
