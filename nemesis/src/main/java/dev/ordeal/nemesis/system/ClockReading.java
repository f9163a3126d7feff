package dev.ordeal.nemesis.system;

/// The times of a node's two clocks at about the same moment: since 1970 as the node sees it, and since an arbitrary moment.
public record ClockReading(long wallNanos, long monotonicNanos) {
    /// How much further the wall clock has advanced than the monotonic one since an `earlier` reading: 0 unless it was set.
    public long wallGainedNanos(ClockReading earlier) {
        return (wallNanos - earlier.wallNanos) - (monotonicNanos - earlier.monotonicNanos);
    }

    /// The least that the wall clock is off, if it was read between these two right times; negative if it is behind.
    public long aheadNanos(long beforeNanos, long afterNanos) {
        return wallNanos > afterNanos
                ? wallNanos - afterNanos
                : Math.min(0, wallNanos - beforeNanos);
    }
}
