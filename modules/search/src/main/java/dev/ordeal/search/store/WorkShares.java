package dev.ordeal.search.store;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// Gives each try to the [TryGroup] that is furthest behind its share of the work. Work is counted in system calls, because CPU time would
/// give a seed another search on each machine.
final class WorkShares {
    private static final class Spending {
        int assignedTries;
        int finishedTries;
        long finishedWork;
    }

    private final Map<TryGroup, Spending> spendings = new EnumMap<>(TryGroup.class);

    /// The work of all finished tries, and the sum of their assumed costs.
    private double totalWork;

    private double totalAssumedCost;

    /// Selects the group that is furthest behind its share. The comparison adds half the cost of its next try, so that an expensive group
    /// does not start too early.
    ///
    /// @param weights the share of each group; 0 if it cannot have the try
    TryGroup select(ToDoubleFunction<TryGroup> weights) {
        return Stream.of(TryGroup.values())
                .filter(group -> weights.applyAsDouble(group) > 0)
                .min(
                        Comparator.comparingDouble(
                                group -> estimateWork(group, 0.5) / weights.applyAsDouble(group)))
                .orElse(TryGroup.DRAWN);
    }

    /// Whether a group would still have at most one part in so many of all work with another try.
    boolean staysWithinShare(TryGroup group, int parts) {
        double ofOthers =
                Stream.of(TryGroup.values())
                        .filter(other -> other != group)
                        .mapToDouble(other -> estimateWork(other, 0))
                        .sum();
        return (parts - 1) * estimateWork(group, 1) <= ofOthers;
    }

    void assign(TryGroup group) {
        spendingOf(group).assignedTries++;
    }

    int countAssigned(TryGroup group) {
        return spendingOf(group).assignedTries;
    }

    /// Counts a finished try. Where system calls are not counted, its assumed cost stands in for them.
    void count(TryGroup group, long syscalls) {
        long work = Math.max(group.assumedCost, syscalls);
        spendingOf(group).finishedTries++;
        spendingOf(group).finishedWork += work;
        totalWork += (double) work;
        totalAssumedCost += group.assumedCost;
    }

    /// Estimates the work of a group's assigned tries and so many more. A try costs the mean of its group, or else its assumed cost on the
    /// scale of the other groups.
    private double estimateWork(TryGroup group, double furtherTries) {
        Spending spending = spendingOf(group);
        double ofTry =
                spending.finishedTries > 0
                        ? (double) spending.finishedWork / spending.finishedTries
                        : group.assumedCost
                                * Math.max(1, totalWork)
                                / Math.max(1, totalAssumedCost);
        return (spending.assignedTries + furtherTries) * ofTry;
    }

    private Spending spendingOf(TryGroup group) {
        return spendings.computeIfAbsent(group, _ -> new Spending());
    }
}
