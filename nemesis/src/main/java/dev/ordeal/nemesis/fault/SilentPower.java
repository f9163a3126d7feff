package dev.ordeal.nemesis.fault;

import java.util.EnumSet;
import java.util.Optional;

/// A [Power] failure of one machine that its peers do not hear of: it closes no connection and refuses none.
public record SilentPower() implements OwnFault {
    @Override
    public Traits traits() {
        return new Traits("power", Target.ONE, Kill.LASTING, EnumSet.of(Control.POWER, Control.TCP))
                .drawn(false);
    }

    @Override
    public String variant() {
        return "silent";
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        return Choice.hit(Target.ONE.victims(choice), Injection.Silenced::new);
    }
}
