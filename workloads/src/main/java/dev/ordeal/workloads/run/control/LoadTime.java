package dev.ordeal.workloads.run.control;

import dev.ordeal.nemesis.cluster.Scheduler;
import java.util.concurrent.CompletableFuture;

/// Waits that end with the load.
///
/// @param over completes at the end of the load
public record LoadTime(Scheduler scheduler, CompletableFuture<Void> over) {
    public long nanos() {
        return scheduler.nanos();
    }

    public boolean isOver() {
        return over.isDone();
    }

    /// Completes at this time or at the end of the load, whichever is first.
    public CompletableFuture<Void> waitUntil(long nanos) {
        CompletableFuture<Void> due = new CompletableFuture<>();
        var timer = scheduler.after(nanos - scheduler.nanos(), () -> due.complete(null));
        return due.runAfterEither(over, timer::cancel);
    }

    /// Without a delay it is complete already, so that a node which is held at an event stays there.
    public CompletableFuture<Void> waitFor(long delayNanos) {
        return delayNanos <= 0
                ? CompletableFuture.completedFuture(null)
                : waitUntil(nanos() + delayNanos);
    }
}
