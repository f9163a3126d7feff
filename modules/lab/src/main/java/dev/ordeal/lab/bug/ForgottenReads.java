package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.ReadReady;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Event;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Forgets the reads that still wait when a leadership ends. Their clients wait until they give up, and the node counts them as open
/// requests for ever.
final class ForgottenReads implements Hooks {
    static final Bug BUG =
            new Bug(
                    "forgotten-reads",
                    "a leader that steps down never answers the reads that wait for a majority",
                    "etcd/raft, which drops such reads without a word",
                    "§8, \"the leader will reject the client's request\"",
                    List.of(Check.INVARIANTS),
                    "isolate the leader while clients read",
                    ForgottenReads::new);

    private final Set<Long> waiting = new HashSet<>();

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        var carriedOut =
                effects.stream()
                        .filter(effect ->
                                !(effect instanceof Refused(long requestId, var leader)
                                        && waiting.contains(requestId)))
                        .toList();
        if (event instanceof Event.Read(var requestIds)) waiting.addAll(requestIds);
        for (var effect : effects) {
            if (effect instanceof ReadReady(long requestId, long index)) waiting.remove(requestId);
            if (effect instanceof Refused(long requestId, var leader)) waiting.remove(requestId);
        }
        return carriedOut;
    }
}
