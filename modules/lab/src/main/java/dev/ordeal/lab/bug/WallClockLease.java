package dev.ordeal.lab.bug;

import dev.ordeal.node.member.Hooks;
import dev.ordeal.node.raft.Settings;
import java.util.List;
import java.util.function.LongSupplier;

/// Measures leases with the wall clock and allows for no drift (tikv#964, sofa-jraft#24). If the leader's clock is slow or set
/// back, the leader still relies on its lease after another one has been elected.
final class WallClockLease implements Hooks {
    static final Bug BUG =
            new Bug(
                    "wall-clock-lease",
                    "leases use the wall clock and allow for no drift",
                    "tikv#964, sofa-jraft#24",
                    "Raft.step, the clock, and Settings.clockDrift (thesis §6.4.1)",
                    List.of(Check.LINEARIZABILITY),
                    "slow, stop or set back the clock of an isolated leader, or pause it, and read there",
                    WallClockLease::new);

    /// Turns leases on; without them the bug has no effect.
    @Override
    public Settings settings(Settings settings) {
        return settings.withLeases(0);
    }

    @Override
    public LongSupplier clock(LongSupplier monotonic, LongSupplier wall) {
        return wall;
    }
}
