package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.model.Counter;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Decides a counter that only grows in one pass over its events, in O(n log n).
///
/// The pass keeps the count as low as possible. An addition takes effect when it returns, or when a returning read needs it;
/// then the open addition that returns first is used, and those with an unknown outcome last. If that fails, a read has broken
/// one of two bounds: it is at least an earlier read plus the additions between the two, and at most all that was invoked.
///
/// For increments by 1 this is exact, by Hall's theorem on the matching of increments to counts. A larger addition may take
/// effect in parts, which can only excuse. If one did, the search must decide whether whole additions give the same sums.
final class CounterBounds {
    private final Part part;
    private final CounterOps ops;
    private final Budget budget;

    /// What each addition has not added yet.
    private final long[] remaining;

    /// The open additions without an answer, and the open operations with one, by the count that they need before them.
    private final PriorityQueue<Integer> additions;

    private final PriorityQueue<Integer> observers;

    private final BitSet placed = new BitSet();
    private final IntStream.Builder order = IntStream.builder();
    private long count;
    private boolean hasSplitAnAddition;

    private CounterBounds(Part part, CounterOps ops, Budget budget) {
        this.part = part;
        this.ops = ops;
        this.budget = budget;
        count = ops.initial();
        remaining = IntStream.range(0, part.size()).mapToLong(ops::amount).toArray();
        additions = new PriorityQueue<>(Comparator.comparingInt(part::returnRank));
        observers =
                new PriorityQueue<>(
                        Comparator.comparingLong(ops::countBefore).thenComparingLong(ops::amount));
    }

    static Decision decide(Part part, Model<?> model, Budget budget) {
        return CounterOps.read(part, (Counter) model, budget)
                .filter(ops -> ops.onlyGrows() && ops.initial() >= 0)
                .map(ops -> new CounterBounds(part, ops, budget).sweep())
                .orElseGet(() -> new Decision.Unfit("it is not only counted up"));
    }

    private Decision sweep() {
        int invoked = 0;
        for (int due :
                Part.sorted(
                        IntStream.range(0, part.size()).filter(part::required), part::returnRank)) {
            for (;
                    invoked < part.size() && part.invokeRank(invoked) < part.returnRank(due);
                    invoked++) {
                invoke(invoked);
            }
            while (!placed.get(due)) {
                budget.step();
                if ((ops.isObserver(due) && ops.countBefore(due) < count) || !advance()) {
                    return brokenBound(due);
                }
            }
        }
        return hasSplitAnAddition
                ? new Decision.Unfit("no bound is broken")
                : new Decision.Linearizable(order.build().toArray());
    }

    private void invoke(int i) {
        if (ops.amount(i) == 0 && !part.required(i)) {
            return;
        }
        if (ops.isObserver(i)) {
            observers.add(i);
        } else if (ops.amount(i) > 0) {
            additions.add(i);
        } else {
            place(i);
        }
    }

    /// Places an observer that fits, or else raises the count, but not beyond the next observer. False if nothing can raise it.
    private boolean advance() {
        long gap =
                observers.isEmpty() ? Long.MAX_VALUE : ops.countBefore(observers.element()) - count;
        if (gap <= 0) {
            // One that the count has passed is reported when it returns.
            int observer = observers.remove();
            if (gap == 0) {
                count = countAfter(observer);
                place(observer);
            }
            return true;
        }
        if (additions.isEmpty()) {
            return false;
        }
        int addition = additions.element();
        long added = Math.min(gap, remaining[addition]);
        count += added;
        remaining[addition] -= added;
        if (remaining[addition] == 0) {
            place(additions.remove());
        } else {
            hasSplitAnAddition = true;
        }
        return true;
    }

    private long countAfter(int observer) {
        return ops.countBefore(observer) + ops.amount(observer);
    }

    private void place(int i) {
        placed.set(i);
        order.add(part.operation(i));
    }

    /// Finds the bound that an observer breaks. There may be none if additions answer their sums.
    private Decision brokenBound(int observer) {
        budget.steps(part.size());
        long possible = ops.initial();
        for (int i = 0; i < part.size() && part.invokeRank(i) < part.returnRank(observer); i++) {
            possible += ops.amount(i);
            if (i != observer
                    && part.required(i)
                    && ops.isObserver(i)
                    && countAfter(i) == countAfter(observer)
                    && ops.amount(i) > 0
                    && ops.amount(observer) > 0) {
                return part.violated("", i, observer);
            }
        }
        return countAfter(observer) > possible ? part.violated("", observer) : tooLow(observer);
    }

    /// Goes back to the latest count that, with the additions since, is more than the observer saw.
    private Decision tooLow(int observer) {
        IntPredicate precedes = i -> part.returnRank(i) < part.invokeRank(observer);
        int[] latestFirst =
                Part.sorted(
                        IntStream.range(0, observer)
                                .filter(precedes)
                                .filter(i -> ops.isObserver(i)),
                        i -> -part.returnRank(i));
        List<Integer> core = new ArrayList<>(List.of(observer));
        long allowed = ops.countBefore(observer);
        int next = 0;
        for (int i = observer - 1; i >= 0 && allowed >= ops.initial(); i--) {
            for (;
                    next < latestFirst.length
                            && part.returnRank(latestFirst[next]) > part.invokeRank(i);
                    next++) {
                if (countAfter(latestFirst[next]) > allowed) {
                    core.add(latestFirst[next]);
                    return part.violated("", core);
                }
            }
            if (ops.amount(i) > 0 && precedes.test(i)) {
                core.add(i);
                allowed -= ops.amount(i);
            }
        }
        return allowed < ops.initial()
                ? part.violated("", core)
                : new Decision.Unfit("no bound is broken");
    }
}
