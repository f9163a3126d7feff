package dev.ordeal.nemesis.fault;

import java.util.Optional;
import java.util.Set;

/// Does to the connections of nodes, also to those of their clients, what TCP allows and loopback hardly ever shows.
public record Tcp(Effect effect) implements OwnFault {
    public enum Effect {
        /// A write arrives in pieces, or together with the next ones.
        SPLIT,
        /// A write of more than a few kilobytes is short, or blocks.
        SMALL_BUFFERS,
        /// A connection ends after a part of a write.
        BREAK,
        /// The idle connections of one node are dropped, and neither end is told.
        FORGET
    }

    @Override
    public Traits traits() {
        return new Traits("tcp", effect, new Lasting(600, 2_500), Set.of(Control.TCP))
                .inBackground(true)
                .drawn(false);
    }

    @Override
    public Optional<Course> aim(Choice choice) {
        Target target = effect == Effect.FORGET ? Target.ONE : Target.ALL;
        return Choice.hit(
                target.victims(choice),
                nodes -> new Injection.AtConnections(effect, choice.strength(), nodes));
    }
}
