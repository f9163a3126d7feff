package dev.ordeal.virtual;

import java.time.Duration;

/// The earlier name of [dev.ordeal.virtual.world.MachineClock].
public final class MachineClock {
    private final dev.ordeal.virtual.world.MachineClock current;

    MachineClock(dev.ordeal.virtual.world.MachineClock current) {
        this.current = current;
    }

    public long wallNanos() {
        return current.wallNanos();
    }

    public long monotonicNanos() {
        return current.monotonicNanos();
    }

    public void ahead(Duration offset) {
        current.ahead(offset);
    }
}
