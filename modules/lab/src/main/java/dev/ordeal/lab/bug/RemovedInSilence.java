package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Membership;
import dev.ordeal.node.raft.Message.AppendEntries;
import java.util.List;

/// Sends nothing to servers that are no members. A removed one does not hear of it, and stands again and again.
final class RemovedInSilence implements Hooks {
    static final Bug BUG =
            new Bug(
                    "removed-in-silence",
                    "a removed server gets no message any more, not even its removal",
                    "etcd, whose removed members ask for votes until somebody stops them",
                    "thesis §4.2.3",
                    List.of(Check.INVARIANTS),
                    "remove a server",
                    RemovedInSilence::new);

    private Membership members = Membership.NONE;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        for (var effect : effects)
            if (effect instanceof Effect.Configured(var entry, var now)) members = now;
        return effects.stream()
                .filter(effect ->
                        !(effect instanceof Effect.Send(var to, AppendEntries append)
                                && members.size() > 0
                                && !members.contains(to)))
                .toList();
    }
}
