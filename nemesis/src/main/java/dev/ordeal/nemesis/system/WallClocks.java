package dev.ordeal.nemesis.system;

import java.io.IOException;
import java.time.Duration;

/// A system whose nodes ask the C library for the time, and report it. The fault `clock` is then verified by asking them, and falls back
/// to libfaketime on machines that do not let Ordeal patch the clock of a process.
public interface WallClocks {
    /// The current times of the node's clocks.
    ClockReading clock(Placement node, Duration timeout) throws IOException;
}
