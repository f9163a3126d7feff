package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.Optional;

/// Pauses processes (SIGSTOP): they keep their memory, connections and locks, but do nothing until the fault is lifted.
public record Pause(Target target) implements OwnFault {
    /// A pause must outlast an election, but end before the requests at the paused node time out, so that it answers them.
    private static final Lasting LASTING = new Lasting(450, 1_100);

    public Pause {
        target.requireSingleNode("a pause hits");
    }

    @Override
    public Traits traits() {
        return new Traits("pause", target, LASTING, target.needs(Control.PAUSE));
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        return Choice.hit(target.victims(choice), Injection.Paused::new);
    }
}
