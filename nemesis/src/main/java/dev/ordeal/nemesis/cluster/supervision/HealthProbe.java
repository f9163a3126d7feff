package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.cluster.ExitWords;
import dev.ordeal.nemesis.system.HealthCheck;
import dev.ordeal.nemesis.system.Shell;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Runs the health check of one process on Docker's schedule, until it has passed once. Its times count from the start of the process.
final class HealthProbe {
    private static final long MIN_EARLY_PAUSE_NANOS = 500_000_000;

    private final HealthCheck.Timing timing;
    private final Supplier<Shell.Exit> command;
    private final LongSupplier uptimeNanos;
    private long dueNanos;
    private long earlyNanos;
    private int failures;
    private Optional<String> whyNot = Optional.of("its health check has not run yet");

    HealthProbe(HealthCheck.Timing timing, Supplier<Shell.Exit> command, LongSupplier uptimeNanos) {
        this.timing = timing;
        this.command = command;
        this.uptimeNanos = uptimeNanos;
        dueNanos = timing.pauseNanos(0);
    }

    /// Runs the check if it is due.
    ///
    /// @param early whether to run it ahead of the schedule too, at doubling intervals. Those failures do not count.
    synchronized Optional<String> whyNotHealthy(boolean early) {
        long began = uptimeNanos.getAsLong();
        boolean isDue = began >= dueNanos;
        if (whyNot.isEmpty() || !(isDue || (early && began >= earlyNanos))) {
            return whyNot;
        }
        Shell.Exit exit = command.get();
        long ended = uptimeNanos.getAsLong();
        earlyNanos = ended + Math.max(MIN_EARLY_PAUSE_NANOS, ended);
        if (isDue) {
            dueNanos = ended + timing.pauseNanos(ended);
            failures += exit.code() != 0 && began >= timing.startPeriodNanos() ? 1 : 0;
        }
        whyNot =
                exit.code() == 0
                        ? Optional.empty()
                        : Optional.of("its health check " + ExitWords.of(exit));
        return whyNot;
    }

    /// Whether Docker would have called the container unhealthy.
    synchronized boolean hasUsedUpRetries() {
        return failures >= timing.retries();
    }
}
