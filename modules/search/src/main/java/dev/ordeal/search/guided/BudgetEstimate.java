package dev.ordeal.search.guided;

import dev.ordeal.search.planning.TryPlanner;

/// Estimates how long the pending races, retries and first pass will take, from the real time that the finished ones have taken in this
/// process.
final class BudgetEstimate {
    private long startedNanos;
    private long elapsedNanos;
    private double earlierCost = -1;

    /// Takes the end of a try, or the start of a resumed search. The first call starts the clock, since the first try may build images.
    void tick(TryPlanner planner) {
        if (earlierCost < 0) {
            startedNanos = System.nanoTime();
            earlierCost = planner.spentCost();
        }
        elapsedNanos = System.nanoTime() - startedNanos;
    }

    /// Leaves out a time in which no try ran.
    void skip(long nanos) {
        startedNanos += nanos;
    }

    /// 0 if that is unknown.
    long secondsLeft(TryPlanner planner) {
        double done = planner.spentCost() - earlierCost;
        return earlierCost < 0 || done == 0
                ? 0
                : (long) Math.ceil(elapsedNanos / 1e9 * planner.remainingCost() / done);
    }
}
