package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.AppendRefused;
import java.util.ArrayList;
import java.util.List;

/// Stores at every heartbeat how much of the log the server lacks. It is right each time, and the disk does nothing else.
final class NeedsAgain implements Hooks {
    static final Bug BUG =
            new Bug(
                    "needs-again",
                    "a server that waits for its log writes to its disk at every heartbeat",
                    "our own service",
                    "Effect.SaveNeeded",
                    List.of(Check.INVARIANTS),
                    "a server with an empty disk",
                    NeedsAgain::new);

    private long last;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        for (var effect : effects)
            if (effect instanceof Effect.SaveNeeded(long index)) last = index;
        boolean waits =
                event instanceof Event.Receive(var from, AppendEntries append)
                        && append.commit() > last
                        && last > 0
                        && effects.stream()
                                .anyMatch(effect ->
                                        effect instanceof Effect.Send(var to, AppendRefused no));
        if (!waits) return effects;
        var more = new ArrayList<>(effects);
        more.addFirst(
                new Effect.SaveNeeded(
                        ((AppendEntries) ((Event.Receive) event).message()).commit()));
        return more;
    }
}
