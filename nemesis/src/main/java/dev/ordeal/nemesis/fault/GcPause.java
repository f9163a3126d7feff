package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Stalls a process repeatedly, like a JVM whose garbage collector stops the world: a few long pauses with little work between.
public record GcPause(Target target) implements OwnFault {
    private static final int MIN_STALLS = 2;
    private static final int MAX_STALLS = 4;

    /// Each stall takes about as long as an election.
    private static final Lasting LASTING = new Lasting(900, 2_500);

    public GcPause {
        target.requireSingleNode("a collector's pause hits");
    }

    @Override
    public Traits traits() {
        return new Traits("gc-pause", target, LASTING, target.needs(Control.PAUSE)).drawn(false);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        List<NodeId> victims = target.victims(choice);
        if (victims.isEmpty()) {
            return Optional.empty();
        }
        Injection stall = new Injection.Paused(victims);
        int stalls = choice.random().nextInt(MIN_STALLS, MAX_STALLS + 1);
        int cycle = 100 / stalls;
        List<Course.Step> steps = new ArrayList<>();
        for (int i = 0; i < stalls; i++) {
            int length = cycle * (50 + choice.random().nextInt(40)) / 100;
            steps.add(new Course.Step(i * cycle, i * cycle + length, stall));
        }
        return Optional.of(new Course(steps));
    }
}
