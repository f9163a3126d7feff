package dev.ordeal.workloads.run.control;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.cluster.Scheduler;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/// Waits for conditions by testing them at a fixed interval. The interval is part of the schedule that stored plans repeat.
public record Polling(Scheduler scheduler) {
    private static final long INTERVAL_NANOS = 50_000_000L;

    /// Returns a test of whether a time of the scheduler is at least this long after now.
    public LongPredicate patience(long boundNanos) {
        long deadline = scheduler.nanos() + boundNanos;
        return now -> now >= deadline;
    }

    /// Completes with true as soon as the condition holds, or with false if it does not hold in time.
    ///
    /// @param isOver whether the time is over at a time of the scheduler
    public CompletableFuture<Boolean> until(LongPredicate isOver, BooleanSupplier holds) {
        boolean done = holds.getAsBoolean();
        return done || isOver.test(scheduler.nanos())
                ? completedFuture(done)
                : pause().thenCompose(later -> until(isOver, holds));
    }

    public CompletableFuture<Void> pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        var _ = scheduler.after(INTERVAL_NANOS, () -> over.complete(null));
        return over;
    }
}
