package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.ReadReady;
import dev.ordeal.node.raft.Effect.Refused;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.NodeId;
import dev.ordeal.node.raft.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Refuses each read that cannot be served at once. Clients that try again succeed some time.
final class RefusesReads implements Hooks {
    static final Bug BUG =
            new Bug(
                    "refuses-reads",
                    "a leader refuses reads instead of asking the others whether it still leads",
                    "a classic",
                    "thesis §6.4",
                    List.of(Check.INVARIANTS),
                    "reads",
                    RefusesReads::new);

    private final Set<Long> refused = new HashSet<>();
    private @Nullable NodeId self;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        var left = new ArrayList<Effect>();
        for (var effect : effects) {
            if (effect instanceof Effect.RoleChanged changed)
                self = changed.role() == Role.LEADER ? changed.leader() : null;
            boolean isRefused =
                    (effect instanceof ReadReady(long ready, long index) && refused.remove(ready))
                            || (effect instanceof Refused(long again, var leader)
                                    && refused.remove(again));
            if (!isRefused) left.add(effect);
        }
        if (self != null && event instanceof Event.Read(var requestIds))
            for (long requestId : requestIds)
                if (effects.stream()
                        .noneMatch(effect ->
                                effect instanceof ReadReady(long ready, long index)
                                        && ready == requestId)) {
                    refused.add(requestId);
                    left.add(new Refused(requestId, self));
                }
        return left;
    }
}
