package dev.ordeal.nemesis.fault;

/// The ways in which a clock can be wrong. A wall clock also jumps when it is set right again.
public enum ClockError {
    /// The clock is several times too fast.
    FAST,
    /// The clock is several times too slow.
    SLOW,
    /// The clock jumps ahead, again and again.
    JUMP,
    FREEZE,
    /// The wall clock jumps back, again and again.
    BACK,
    /// The wall clock jumps ahead by minutes, once.
    FAR_AHEAD,
    /// The wall clock jumps back by minutes, once.
    FAR_BACK;

    /// Whether no monotonic clock can be wrong in this way.
    boolean needsWallClock() {
        return this == BACK || this == FAR_AHEAD || this == FAR_BACK;
    }
}
