package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.graph.Ints;
import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// The returns of the required operations of a part, in their order. *Level* l is the time just before return number l. Operations are
/// named by their places in the part.
final class Deadlines {
    private final Part part;
    private final Budget budget;
    private final int[] byReturn;
    private final int[] levels;
    private final int[] invokedCounts;

    /// By operation: the first level after its invocation.
    private final int[] firstLevels;

    /// By level: the first required operation that has not returned before it.
    private final int[] oldestOpen;

    /// The results of [#listOpen] for the first levels.
    private final List<int[]> open = new ArrayList<>();

    Deadlines(Part part, Budget budget) {
        this.part = part;
        this.budget = budget;
        budget.take(20L * part.size());
        byReturn =
                Part.sorted(
                        IntStream.range(0, part.size()).filter(part::required), part::returnRank);
        levels = new int[part.size()];
        Arrays.fill(levels, History.NEVER);
        invokedCounts = new int[byReturn.length];
        firstLevels = new int[part.size()];
        Arrays.fill(firstLevels, byReturn.length);
        int invoked = 0;
        for (int level = 0; level < byReturn.length; level++) {
            budget.step();
            levels[byReturn[level]] = level;
            while (invoked < part.size()
                    && part.invokeRank(invoked) < part.returnRank(byReturn[level])) {
                firstLevels[invoked++] = level;
            }
            invokedCounts[level] = invoked;
        }
        oldestOpen = new int[byReturn.length];
        for (int level = byReturn.length - 1, oldest = part.size(); level >= 0; level--) {
            oldest = Math.min(oldest, byReturn[level]);
            oldestOpen[level] = oldest;
        }
    }

    /// The number of levels.
    int count() {
        return byReturn.length;
    }

    /// Returns the operation whose return has this number, counted from 0 in the order of time.
    int due(int level) {
        return byReturn[level];
    }

    /// The level at which an operation returns; [History#NEVER] for an optional one.
    int levelOf(int operation) {
        return levels[operation];
    }

    /// The first level at which an operation has been invoked; [#count] if that is after the last return.
    int firstLevelOf(int operation) {
        return firstLevels[operation];
    }

    /// The required operation that was invoked first of those that have not returned before a level.
    int oldestOpenAt(int level) {
        return oldestOpen[level];
    }

    /// The rank of the return of a level; [History#NEVER] beyond the last.
    int returnRank(int level) {
        return level < count() ? part.returnRank(byReturn[level]) : History.NEVER;
    }

    /// Computes the mean number of levels at which a required operation is open, rounded up. That is also the mean concurrency.
    int computeMeanLength() {
        long sum = 0;
        for (int level = 0; level < count(); level++) {
            sum += level - firstLevels[byReturn[level]] + 1;
        }
        return (int) Math.max(1, Math.ceilDiv(sum, Math.max(1, count())));
    }

    /// Lists the required operations that are open at any level from `start` to before `end`, in the order of their invocations.
    int[] listOverlapping(int start, int end) {
        Ints overlapping = new Ints();
        for (int i = oldestOpen[start]; i < invokedCounts[end - 1]; i++) {
            if (levels[i] >= start && levels[i] != History.NEVER) {
                overlapping.add(i);
            }
        }
        return overlapping.toArray();
    }

    /// The number of operations that are invoked before a level; all of them for a level beyond the last.
    int countInvoked(int level) {
        return level < invokedCounts.length ? invokedCounts[level] : part.size();
    }

    /// Lists the operations with a known outcome that are in flight just before return number `level`, in the order of their returns.
    int[] listOpen(int level) {
        for (int next = open.size(); next <= level; next++) {
            IntStream earlier =
                    next == 0 ? IntStream.empty() : Arrays.stream(open.getLast()).skip(1);
            IntStream invoked =
                    IntStream.range(next == 0 ? 0 : invokedCounts[next - 1], invokedCounts[next])
                            .filter(part::required);
            open.add(Part.sorted(IntStream.concat(earlier, invoked), this::levelOf));
            budget.take(20 + 4L * open.getLast().length);
        }
        return open.get(level);
    }

    /// Lists the operations of the returns 0 to `level`, in the order of their invocations.
    int[] listUpTo(int level) {
        return Arrays.stream(byReturn, 0, level + 1).sorted().toArray();
    }
}
