package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Send;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Message.PreVote;
import dev.ordeal.node.raft.Message.RequestPreVote;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Persisted;
import dev.ordeal.node.raft.Position;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Compares logs only when it votes, and not before. Candidates that cannot win raise the term, and nobody leads for longer.
final class PreVoteAnyLog implements Hooks {
    static final Bug BUG =
            new Bug(
                    "pre-vote-any-log",
                    "a server grants pre-votes to candidates whose logs lack entries",
                    "a classic",
                    "thesis §9.6, \"if they would be willing to grant\"",
                    List.of(Check.INVARIANTS),
                    "kill the leader",
                    PreVoteAnyLog::new);

    private Position last = Position.START;
    private @Nullable NodeId leader;

    @Override
    public Persisted recovered(Persisted persisted) {
        last = persisted.last();
        return persisted;
    }

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case Effect.StoreEntries store when !store.entries().isEmpty() ->
                        last = store.entries().getLast().position();
                case Effect.Install(var snapshot) -> last = snapshot.last();
                case Effect.RoleChanged changed -> leader = changed.leader();
                default -> {}
            }
        }
        boolean lacksEntries =
                event instanceof Event.Receive(var from, RequestPreVote ask)
                        && !ask.last().atLeastAsUpToDateAs(last);
        return leader == null && lacksEntries
                ? effects.stream().map(this::granted).toList()
                : effects;
    }

    private Effect granted(Effect effect) {
        return effect instanceof Send(var to, PreVote(long term, long asked, boolean granted))
                        && asked >= term
                ? new Send(to, new PreVote(term, asked, true))
                : effect;
    }
}
