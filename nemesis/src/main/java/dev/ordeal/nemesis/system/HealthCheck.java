package dev.ordeal.nemesis.system;

import java.util.List;

/// The health check of a container, with Docker's settings.
///
/// @param isAwaited whether another service starts only when it has passed
public record HealthCheck(List<String> command, Timing timing, boolean isAwaited) {
    /// Zero means that a setting is inherited, as in Docker's API.
    public record Timing(
            long intervalNanos,
            long timeoutNanos,
            long startPeriodNanos,
            long startIntervalNanos,
            int retries) {
        public static final Timing DEFAULT =
                new Timing(30_000_000_000L, 30_000_000_000L, 0, 5_000_000_000L, 3);

        /// With the missing settings taken from another.
        public Timing orElse(Timing other) {
            return new Timing(
                    intervalNanos > 0 ? intervalNanos : other.intervalNanos,
                    timeoutNanos > 0 ? timeoutNanos : other.timeoutNanos,
                    startPeriodNanos > 0 ? startPeriodNanos : other.startPeriodNanos,
                    startIntervalNanos > 0 ? startIntervalNanos : other.startIntervalNanos,
                    retries > 0 ? retries : other.retries);
        }

        /// The time until the next check of a container that has not been healthy yet.
        public long pauseNanos(long uptimeNanos) {
            return uptimeNanos < startPeriodNanos ? startIntervalNanos : intervalNanos;
        }
    }
}
