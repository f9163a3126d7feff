package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Effect;
import dev.ordeal.node.raft.Effect.RoleChanged;
import dev.ordeal.node.raft.Event;
import dev.ordeal.node.raft.Role;
import dev.ordeal.node.raft.Rules;
import java.util.List;

/// Lets a deposed leader append clients' commands under the new term until it hears from its successor (camunda#5360). The real
/// leader of that term appends another entry at the same index. Index and term are then equal, so both logs are taken to be
/// equal.
final class StepDownAppend implements Hooks {
    static final Bug BUG =
            new Bug(
                    "step-down-append",
                    "a leader that has stepped down appends under the new term",
                    "camunda#5360",
                    "Rules.mayPropose (§5.3, Log Matching)",
                    List.of(Check.COMMIT_CONSISTENCY),
                    "isolate the leader and heal, while clients write",
                    StepDownAppend::new);

    private boolean hasJustLed;

    @Override
    public List<Effect> effects(Event event, List<Effect> effects) {
        for (var effect : effects) {
            if (!(effect instanceof RoleChanged(var role, var term, var leader))) continue;
            hasJustLed =
                    role == Role.LEADER || (hasJustLed && role == Role.FOLLOWER && leader == null);
        }
        return effects;
    }

    @Override
    public Rules rules() {
        return new Rules() {
            @Override
            public boolean mayPropose(Role role) {
                return super.mayPropose(role) || hasJustLed;
            }
        };
    }
}
