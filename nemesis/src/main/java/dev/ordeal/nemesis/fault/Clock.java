package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.fault.Fault.Lasting;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Makes a node's clock wrong: for simulated nodes the monotonic one, and with it the ticks; for real nodes the wall clock.
public record Clock(ClockError error, Target target) implements OwnFault {
    public Clock {
        target.requireSingleNode("a clock goes wrong at");
    }

    @Override
    public Traits traits() {
        Set<Control> needs = EnumSet.copyOf(target.needs(Control.CLOCK));
        if (error.needsWallClock()) {
            needs.add(Control.WALL_CLOCK);
        }
        return new Traits("clock", error, new Lasting(300, 2_000), needs)
                .inBackground(true)
                .drawn(!error.needsWallClock());
    }

    @Override
    public String variant() {
        return (aimsAtTheLeader() ? "leader-" : "") + OwnFault.word(error);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        int strength = choice.strength();
        return Choice.hit(
                target.victims(choice), nodes -> new Injection.ClockSkew(error, strength, nodes));
    }
}
