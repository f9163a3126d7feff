package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.SaveVote;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Persisted;
import java.util.List;

/// Stores the term only together with a vote. A node that has followed a new leader and is then killed returns in an older term, and
/// accepts entries from the deposed leader.
final class TermInMemory implements Hooks {
    static final Bug BUG =
            new Bug(
                    "term-in-memory",
                    "a later term is stored only when the node votes in it",
                    "a classic",
                    "Figure 2, \"Persistent state\" (§5.1)",
                    List.of(Check.ELECTION_SAFETY, Check.COMMIT_CONSISTENCY),
                    "isolate the leader, kill a follower of its successor, heal",
                    TermInMemory::new);

    /// Whether the disk has a term at all; without one the node would not start again.
    private boolean stored;

    @Override
    public Persisted recovered(Persisted persisted) {
        stored = persisted.term() > 0;
        return persisted;
    }

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        if (!stored) {
            stored = effects.stream().anyMatch(SaveVote.class::isInstance);
            return effects;
        }
        return effects.stream()
                .filter(effect -> !(effect instanceof SaveVote save) || save.vote() != null)
                .toList();
    }
}
