package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Apply;
import dev.ordeal.node.raft.Effect.Install;
import dev.ordeal.node.raft.Effect.RoleChanged;
import dev.ordeal.node.raft.Effect.TakeSnapshot;
import dev.ordeal.node.raft.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Applies committed entries with a delay, like a service that applies them on another thread, and serves a read as soon as a
/// quorum has responded, without waiting until the read's index is applied (etcd#3879, redisraft#18). A new leader that has just
/// learnt the commit index returns old values; after a restart of all nodes, it reads an empty store.
final class ReadBeforeApply implements Hooks {
    static final Bug BUG =
            new Bug(
                    "read-before-apply",
                    "a read does not wait until the entries before it are applied",
                    "etcd#3879, redisraft#18",
                    "Effect.ReadReady (thesis §6.4, step 4)",
                    List.of(Check.LINEARIZABILITY),
                    "kill all nodes, read at the new leader",
                    ReadBeforeApply::new);

    /// The number of entries applied at each tick: 3,200 a second with a tick of 10 ms.
    private static final int AT_A_TICK = 32;

    private final Deque<Effect> committed = new ArrayDeque<>();

    /// Delays the application of entries, which is correct by itself: every effect that depends on the state waits for it, except
    /// a read.
    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        var now = new ArrayList<Effect>();
        for (var effect : effects) {
            if (effect instanceof Apply) {
                committed.add(effect);
            } else {
                if (waitsForTheState(effect)) applyIn(now, committed.size());
                now.add(effect);
            }
        }
        if (event instanceof Event.Tick) applyIn(now, AT_A_TICK);
        return now;
    }

    private static boolean waitsForTheState(Effect effect) {
        return effect instanceof TakeSnapshot
                || effect instanceof Install
                || effect instanceof RoleChanged;
    }

    private void applyIn(List<Effect> effects, int most) {
        for (int i = 0; i < most && !committed.isEmpty(); i++) effects.add(committed.remove());
    }
}
