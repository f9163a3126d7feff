package dev.ordeal.workloads.execute;

import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Watches the CPU time of a run in virtual time at intervals, until it is closed. It kills the run if that exceeds the limit of the
/// subclass. Thread-safe.
abstract sealed class CpuWatch implements AutoCloseable permits CpuLimit, StartLimit {
    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("cpu-limit").factory());

    final SimulatedJvm jvm;
    private @Nullable Future<?> ticks;
    private @Nullable String whyExceeded;

    CpuWatch(SimulatedJvm jvm) {
        this.jvm = jvm;
    }

    /// Measures the run, and calls [#exceed] if it is over the limit. The caller holds the lock.
    abstract void tick();

    final synchronized void start(long tickSeconds) {
        ticks =
                TIMER.scheduleWithFixedDelay(
                        this::tickIfOpen, tickSeconds, tickSeconds, TimeUnit.SECONDS);
    }

    private synchronized void tickIfOpen() {
        if (ticks != null) {
            tick();
        }
    }

    /// Kills the run, and remembers why.
    ///
    /// @param what has `%s` for the seconds
    final synchronized void exceed(String what, double seconds) {
        whyExceeded =
                what.formatted(Math.round(seconds))
                        + ": a node may be spinning. If the system is only slow, raise --start-timeout";
        jvm.kill();
    }

    final synchronized Optional<String> whyExceeded() {
        return Optional.ofNullable(whyExceeded);
    }

    @Override
    public final synchronized void close() {
        if (ticks != null) {
            ticks.cancel(false);
            ticks = null;
        }
    }
}
