package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Event;
import java.util.List;

/// Refuses what only a leader can do without a word about who leads. Clients have to try all servers.
final class RefusalNamesNobody implements Hooks {
    static final Bug BUG =
            new Bug(
                    "refusal-names-nobody",
                    "a server knows the leader and does not name it when it refuses a request",
                    "a classic",
                    "§8, \"supply information about the most recent leader\"",
                    List.of(Check.INVARIANTS),
                    "clients of a follower",
                    RefusalNamesNobody::new);

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        return effects.stream()
                .map(effect ->
                        effect instanceof Refused(long requestId, var leader)
                                ? new Refused(requestId, null)
                                : effect)
                .toList();
    }
}
