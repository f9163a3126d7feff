package dev.ordeal.workloads.run.control;

import dev.ordeal.checker.events.Overload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// How long the current thread has run, and how long it was ready but waited for a CPU. Unlike the load average, this also holds under
/// the CPU limits of a container. Only Linux tells it; elsewhere both are 0.
public record CpuWait(long runningNanos, long waitingNanos) {
    public static final CpuWait UNKNOWN = new CpuWait(0, 0);

    private static final int OVERLOADED_PERCENT = 70;
    private static final int NEAR_OVERLOAD_PERCENT = 55;

    /// A thread with almost no work mostly waits for an idle CPU to wake up, so the wait must also be this share of the load.
    private static final double MIN_SHARE_OF_LOAD = 0.02;

    public static CpuWait read() {
        try {
            String[] fields =
                    Files.readString(Path.of("/proc/thread-self/schedstat")).split(" ", -1);
            return new CpuWait(Long.parseLong(fields[0]), Long.parseLong(fields[1]));
        } catch (IOException notLinux) {
            return UNKNOWN;
        }
    }

    public CpuWait plus(CpuWait other) {
        return new CpuWait(runningNanos + other.runningNanos, waitingNanos + other.waitingNanos);
    }

    public CpuWait minus(CpuWait earlier) {
        return new CpuWait(
                runningNanos - earlier.runningNanos, waitingNanos - earlier.waitingNanos);
    }

    private long computeWaitingPercent() {
        return 100 * waitingNanos / Math.max(1, waitingNanos + runningNanos);
    }

    /// Whether the thread has waited for a CPU so much that the rate should be lowered before the machine is overloaded.
    ///
    /// @param periodNanos the length of the period in which these times were measured
    public boolean isNearOverload(long periodNanos) {
        return computeWaitingPercent() >= NEAR_OVERLOAD_PERCENT
                && waitingNanos >= MIN_SHARE_OF_LOAD / 2 * periodNanos;
    }

    /// Returns the overload that these times show for a period of this length; empty if there was none.
    ///
    /// @param rate the planned operations per second
    public Optional<Overload> findOverload(long periodNanos, double rate) {
        long percent = computeWaitingPercent();
        // With less than a tenth of its operations, a run would test too little.
        long lowerRate = Math.max(1, (long) (rate * Math.max(10, 100 - percent) / 100));
        return percent >= OVERLOADED_PERCENT && waitingNanos >= MIN_SHARE_OF_LOAD * periodNanos
                ? Optional.of(new Overload(percent, lowerRate))
                : Optional.empty();
    }
}
