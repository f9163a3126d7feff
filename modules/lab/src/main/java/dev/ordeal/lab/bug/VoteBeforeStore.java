package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.SaveVote;
import dev.ordeal.node.raft.Event;
import java.util.ArrayList;
import java.util.List;

/// Sends a vote before it is on disk. A node that is killed in between votes again in the same term.
final class VoteBeforeStore implements Hooks {
    static final Bug BUG =
            new Bug(
                    "vote-before-store",
                    "a vote is sent before it is stored",
                    "a classic",
                    "Effect, \"depends on every SaveVote before it\" (§5.2)",
                    List.of(Check.ELECTION_SAFETY),
                    "kill a node between sending its vote and storing it",
                    VoteBeforeStore::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (effects.stream().noneMatch(SaveVote.class::isInstance)) return effects;
        var late = new ArrayList<Effect>();
        for (var effect : effects) if (!(effect instanceof SaveVote)) late.add(effect);
        for (var effect : effects) if (effect instanceof SaveVote) late.add(effect);
        return late;
    }
}
