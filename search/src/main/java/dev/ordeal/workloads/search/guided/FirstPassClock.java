package dev.ordeal.workloads.search.guided;

import dev.ordeal.workloads.search.application.Passes;
import java.util.function.Predicate;

/// Estimates how long the rest of the first pass will take, from the real time that its finished part has taken in this process.
final class FirstPassClock {
    private long startedNanos;
    private long earlierCost = -1;

    /// Only the first call counts.
    void start(Passes passes) {
        if (earlierCost < 0) {
            startedNanos = System.nanoTime();
            earlierCost = cost(passes, FirstPassClock::isOver);
        }
    }

    /// Leaves out a time in which no try ran.
    void skip(long nanos) {
        startedNanos += nanos;
    }

    /// 0 until an episode has ended.
    long secondsLeft(Passes passes) {
        long done = cost(passes, FirstPassClock::isOver) - earlierCost;
        double seconds = (System.nanoTime() - startedNanos) / 1e9;
        return earlierCost < 0 || done == 0
                ? 0
                : (long) Math.ceil(seconds * cost(passes, status -> !isOver(status)) / done);
    }

    private static boolean isOver(Passes.Status status) {
        return status.tries() > 0 || status.isUnreached();
    }

    private static long cost(Passes passes, Predicate<Passes.Status> counts) {
        return passes.statuses().stream()
                .filter(Passes.Status::isOfFirstPass)
                .filter(counts)
                .mapToLong(Passes.Status::cost)
                .sum();
    }
}
