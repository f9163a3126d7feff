package dev.ordeal.nemesis.fault;

import java.util.Optional;
import java.util.Set;

/// Kills a minority of the nodes, and damages one data file of each before it starts again. A node may repair itself, or refuse to start;
/// it then gets its file back.
public record FileDamage(Kind damage) implements OwnFault {
    public enum Kind {
        /// One bit changes.
        FLIP,
        /// The file loses its end.
        TRUNCATE
    }

    @Override
    public Traits traits() {
        Set<Control> needs = Set.of(Control.DAMAGE_FILES, Control.KILL);
        return new Traits("file", damage, new Lasting(300, 1_500), needs).drawn(false);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        return Choice.hit(
                Target.MINORITY.victims(choice),
                nodes -> new Injection.FilesDamaged(damage, nodes));
    }
}
