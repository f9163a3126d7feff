package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.workloads.plan.ProbePlan;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Makes so many changes that a system with small settings compacts its log.
///
/// @param sendChange sends one further change
record LogFiller(LoadTime load, Supplier<CompletableFuture<Completion>> sendChange) {
    private static final long MAX_NANOS = 5_000_000_000L;

    /// Sends the changes one after the other. It stops early if one gets no answer, or they take too long.
    CompletableFuture<Void> fill() {
        return fill(ProbePlan.CATCH_UP_WRITES, load.nanos() + MAX_NANOS);
    }

    private CompletableFuture<Void> fill(int changes, long untilNanos) {
        if (changes == 0 || load.isOver() || load.nanos() >= untilNanos) {
            return completedFuture(null);
        }
        return sendChange
                .get()
                .thenCompose(completion ->
                        completion instanceof Completion.Unknown
                                ? completedFuture(null)
                                : fill(changes - 1, untilNanos));
    }
}
