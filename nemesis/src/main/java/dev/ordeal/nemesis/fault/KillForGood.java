package dev.ordeal.nemesis.fault;

import java.util.Optional;
import java.util.Set;

/// Kills a node that never returns, so that the healing and the final reads depend on all the others. Only a search has it.
/// Unless the plan names the node, it is a follower.
public record KillForGood() implements OwnFault {

    /// How `tolerates` names it.
    public static final String NAME = "kill:for-good";

    @Override
    public Traits traits() {
        Set<Control> needs = Target.FOLLOWER.needs(Control.KILL);
        return new Traits("kill", Target.FOLLOWER, Kill.LASTING, needs).drawn(false);
    }

    @Override
    public String variant() {
        return "for-good";
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        return Choice.hit(Target.FOLLOWER.victims(choice), Injection.Lost::new);
    }
}
