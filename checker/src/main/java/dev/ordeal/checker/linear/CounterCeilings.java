package dev.ordeal.checker.linear;

import java.util.Arrays;

/// The limits that later answers set for a counter that only grows, by [level][Deadlines]. Another counter has none.
final class CounterCeilings {
    private final long[] counts;
    private final long[] uncertainSums;

    CounterCeilings(CounterOps ops, Deadlines deadlines) {
        int levels = deadlines.count();
        counts = new long[levels + 1];
        uncertainSums = new long[levels + 1];
        Arrays.fill(counts, Long.MAX_VALUE);
        Arrays.fill(uncertainSums, Long.MAX_VALUE);
        if (!ops.onlyGrows()) {
            return;
        }
        long[] returnedSums = new long[levels + 1];
        returnedSums[0] = ops.initial();
        for (int level = 0; level < levels; level++) {
            int due = deadlines.due(level);
            returnedSums[level + 1] = returnedSums[level] + ops.amount(due);
            int before = deadlines.firstLevelOf(due) - 1;
            if (ops.isObserver(due) && before >= 0) {
                long unexplained = ops.countBefore(due) - returnedSums[before + 1];
                counts[before] = Math.min(counts[before], ops.countBefore(due));
                uncertainSums[before] = Math.min(uncertainSums[before], unexplained);
            }
        }
        for (int level = levels - 1; level >= 0; level--) {
            counts[level] = Math.min(counts[level], counts[level + 1]);
            uncertainSums[level] = Math.min(uncertainSums[level], uncertainSums[level + 1]);
        }
    }

    /// The lowest count that an observer has found which is invoked after a level.
    long maxCount(int level) {
        return counts[level];
    }

    /// The most that operations with an unknown outcome can have added up to a level.
    long maxUncertainSum(int level) {
        return uncertainSums[level];
    }
}
