package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Apply;
import dev.ordeal.node.raft.Effect.Install;
import dev.ordeal.node.raft.Entry;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Persisted;
import java.util.ArrayList;
import java.util.List;

/// Applies the whole log after a restart, although its last entries may never have been committed. It shows only if a node is killed
/// with such entries, and another leader replaces them.
final class ReplayAll implements Hooks {
    static final Bug BUG =
            new Bug(
                    "replay-all",
                    "a node that restarts applies its whole log, committed or not",
                    "a classic",
                    "Figure 2, \"commitIndex\" (§5.3)",
                    List.of(Check.COMMIT_CONSISTENCY, Check.LINEARIZABILITY),
                    "isolate the leader while clients write, and kill it meanwhile",
                    ReplayAll::new);

    private List<Entry> found = List.of();

    /// The last index that was applied too early.
    private long replayed;

    @Override
    public Persisted recovered(Persisted persisted) {
        found = persisted.entries();
        replayed = persisted.last().index();
        return persisted;
    }

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (replayed == 0) return effects;
        var result = new ArrayList<Effect>();
        for (var entry : found) result.add(new Apply(entry));
        found = List.of();
        for (var effect : effects) {
            if (effect instanceof Install) replayed = 0;
            if (!(effect instanceof Apply(var entry)) || entry.index() > replayed)
                result.add(effect);
        }
        return result;
    }
}
