package dev.ordeal.nemesis.fault;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Kills a node, deletes its data, and starts it again while it stays a member. Raft does not promise to survive that, because the node
/// forgets its vote and the entries that it has acknowledged. [Replacement] is the safe way.
public record Wipe(Target target) implements OwnFault {

    public static final String KIND = "wipe";

    @Override
    public Traits traits() {
        Set<Control> needs = EnumSet.of(Control.KILL, Control.REPLACE_DISK);
        needs.addAll(target.needs(Control.STEPS));
        return new Traits(KIND, target, Kill.LASTING, needs).drawn(false);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        return Choice.hit(target.victims(choice), nodes -> new Injection.Steps(KIND, nodes, nodes));
    }
}
