package dev.ordeal.virtual.world;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;

/// The clocks of one machine: the wall clock, which can be set, and the monotonic one. Processes that follow each other on the machine
/// share them.
public final class MachineClock {
    private final long startNanos;
    private final LongSupplier nanos;
    private long aheadNanos;

    /// @param start what the wall clock shows at the start of the run
    /// @param nanos the time since then
    MachineClock(Instant start, LongSupplier nanos) {
        this.startNanos = Duration.between(Instant.EPOCH, start).toNanos();
        this.nanos = nanos;
    }

    /// The time since 1970 that the wall clock shows.
    public long wallNanos() {
        return startNanos + nanos.getAsLong() + aheadNanos;
    }

    /// What the monotonic clock shows.
    public long monotonicNanos() {
        return nanos.getAsLong();
    }

    /// Sets the wall clock this far ahead of the right time; zero sets it right.
    public void ahead(Duration offset) {
        aheadNanos = offset.toNanos();
    }
}
