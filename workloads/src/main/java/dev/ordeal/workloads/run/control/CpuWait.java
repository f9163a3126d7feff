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

    /// Returns the overload of the machine since an earlier measurement; empty if there was none.
    ///
    /// @param rate the planned operations per second
    public Optional<Overload> overloadSince(CpuWait earlier, long loadNanos, double rate) {
        long waited = waitingNanos - earlier.waitingNanos;
        long percent = 100 * waited / Math.max(1, waited + runningNanos - earlier.runningNanos);
        // With less than a tenth of its operations, a run would test too little.
        long lowerRate = Math.max(1, (long) (rate * Math.max(10, 100 - percent) / 100));
        return percent >= OVERLOADED_PERCENT && waited >= MIN_SHARE_OF_LOAD * loadNanos
                ? Optional.of(new Overload(percent, lowerRate))
                : Optional.empty();
    }
}
