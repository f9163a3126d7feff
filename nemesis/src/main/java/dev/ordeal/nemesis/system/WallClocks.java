package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// A system whose nodes ask the C library for the time, and report it. The fault `clock` is then verified by asking them, and falls back
/// to libfaketime on machines that do not let Ordeal patch the clock of a process.
public interface WallClocks {
    /// The current times of the node's clocks.
    ClockReading clock(Placement node, Duration timeout) throws IOException;

    /// How far the node's wall clock is ahead of that of its machine, at least. By default that is this machine.
    default long aheadNanos(Placement node, Duration timeout) throws IOException {
        long before = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
        ClockReading shown = clock(node, timeout);
        return shown.aheadNanos(before, ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()));
    }
}
