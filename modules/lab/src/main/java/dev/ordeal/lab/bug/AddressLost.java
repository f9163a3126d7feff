package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import java.util.List;

/// Passes on the names of new members without their addresses. Each node knows that they are members, and none finds them.
final class AddressLost implements Hooks {
    static final Bug BUG =
            new Bug(
                    "address-lost",
                    "a node connects to a new member at no address",
                    "a classic",
                    "Effect.Configured",
                    List.of(Check.INVARIANTS),
                    "add a server",
                    AddressLost::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return effects.stream()
                .map(effect ->
                        effect instanceof Effect.Configured(var entry, var members)
                                ? new Effect.Configured(entry, new Membership(members.voters()))
                                : effect)
                .toList();
    }
}
