package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.AppendEntries;
import dev.ordeal.node.raft.Message.TimeoutNow;
import java.util.ArrayList;
import java.util.List;

/// Gives the leadership away again and again, so that each server has its turn. Nobody has asked for it, and clients wait each time.
final class HandsOverUnasked implements Hooks {
    static final Bug BUG =
            new Bug(
                    "hands-over-unasked",
                    "a leader asks others to take over, though no operator wants that",
                    "services that balance their leaders",
                    "Message.TimeoutNow (thesis §3.10)",
                    List.of(Check.INVARIANTS),
                    "nothing",
                    HandsOverUnasked::new);

    private static final int HEARTBEATS = 100;

    private int heartbeats;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        var more = new ArrayList<>(effects);
        for (var effect : effects)
            if (event instanceof Event.Tick
                    && effect instanceof Send(var to, AppendEntries append)
                    && ++heartbeats % HEARTBEATS == 0)
                more.add(new Send(to, new TimeoutNow(append.term())));
        return more;
    }
}
