package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import java.util.List;

/// Answers each change of the members as if its outcome were unknown. The change is made all the same.
final class RemovalUnknown implements Hooks {
    static final Bug BUG =
            new Bug(
                    "removal-unknown",
                    "a change of the members is made, but never confirmed",
                    "a classic",
                    "Effect.MembershipChanged (thesis §4.1)",
                    List.of(Check.RESTLESSNESS, Check.INVARIANTS),
                    "remove a server",
                    RemovalUnknown::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return effects.stream()
                .map(effect ->
                        effect instanceof Effect.MembershipChanged(long requestId, var members)
                                ? new Effect.MembershipUnknown(requestId)
                                : effect)
                .toList();
    }
}
