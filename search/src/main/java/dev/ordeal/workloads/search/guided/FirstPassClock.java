package dev.ordeal.workloads.search.guided;

import dev.ordeal.workloads.search.application.Passes;

/// Estimates how long the rest of the first pass will take, from the real time that its finished part has taken in this process.
final class FirstPassClock {
    private long startedNanos;
    private long earlierCost = -1;

    /// Only the first call counts.
    void start(Passes passes) {
        if (earlierCost < 0) {
            startedNanos = System.nanoTime();
            earlierCost = passes.spentCost();
        }
    }

    /// Leaves out a time in which no try ran.
    void skip(long nanos) {
        startedNanos += nanos;
    }

    /// 0 until an episode has ended.
    long secondsLeft(Passes passes) {
        long done = passes.spentCost() - earlierCost;
        double seconds = (System.nanoTime() - startedNanos) / 1e9;
        return earlierCost < 0 || done == 0
                ? 0
                : (long) Math.ceil(seconds * passes.remainingCost() / done);
    }
}
