package dev.ordeal.workloads.run.load;

import dev.ordeal.checker.events.Overload;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.workloads.run.control.CpuWait;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Measures how long the runner waits for a CPU while it sends operations. It leaves out the times in which nodes start, because those
/// take all the CPUs that they can get, at any rate.
final class CpuMeter {
    private static final long INTERVAL_NANOS = 500_000_000L;

    private final Scheduler scheduler;
    private final Supplier<CpuWait> source;
    private final BooleanSupplier isNodeStarting;

    /// The sum of the intervals that were measured.
    private CpuWait total = CpuWait.UNKNOWN;

    private long totalNanos;
    private boolean isShort;

    /// @param source reads the times of the scheduler's thread
    CpuMeter(Scheduler scheduler, Supplier<CpuWait> source, BooleanSupplier isNodeStarting) {
        this.scheduler = scheduler;
        this.source = source;
        this.isNodeStarting = isNodeStarting;
    }

    /// Forgets what it has measured, and measures from now until `end`.
    void measureUntil(CompletableFuture<?> end) {
        total = CpuWait.UNKNOWN;
        totalNanos = 0;
        measureInterval(end);
    }

    private void measureInterval(CompletableFuture<?> end) {
        CpuWait before = source.get();
        long beganNanos = scheduler.nanos();
        boolean wasStarting = isNodeStarting.getAsBoolean();
        var _ =
                scheduler.after(
                        INTERVAL_NANOS,
                        () -> {
                            if (end.isDone()) {
                                return;
                            }
                            isShort = false;
                            if (!wasStarting && !isNodeStarting.getAsBoolean()) {
                                add(source.get().minus(before), scheduler.nanos() - beganNanos);
                            }
                            measureInterval(end);
                        });
    }

    private void add(CpuWait interval, long lengthNanos) {
        total = total.plus(interval);
        totalNanos += lengthNanos;
        isShort = interval.isNearOverload(lengthNanos);
    }

    /// Whether the last interval was near an overload, or worse.
    boolean isShortOfCpu() {
        return isShort;
    }

    /// @param rate the operations per second that the run has sent
    Optional<Overload> findOverload(double rate) {
        return total.findOverload(totalNanos, rate);
    }
}
