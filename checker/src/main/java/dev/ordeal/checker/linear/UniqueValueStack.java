package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import dev.ordeal.checker.history.History;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decides stacks onto which each value is pushed once. Exact, without a search, O(n log n).
///
/// A value is certainly on the stack from the return of its push to the invocation of its pop. If that time is empty, the value is
/// pushed and popped at one moment and affects no other. The remaining values form *groups*, whose certain times overlap without a
/// gap. In a stack, the intervals of two values are disjoint or nested. Certain times that overlap are not disjoint, so all
/// intervals of a group lie inside that of one value, its *bottom*. The push of the bottom began before the first push of the group
/// returned, and its pop returns after the last pop of the group began.
///
/// Any such value is suitable. The rest must fit without it, because removing a value from an order leaves an order. If the rest
/// fits, it fits inside the time of the group, and the bottom can be pushed right before and popped right after it. So the bottom
/// is removed, the rest forms groups again, and so on. A group without a bottom is the reported violation; the values that cover
/// the time from its first return to its last invocation are enough.
///
/// This never puts a value on the stack at a moment at which none is certainly there. So a pop that found nothing only needs such a
/// moment.
///
/// The values of a group are adjacent when they are sorted by the beginning of their certain times. Inner groups begin later and
/// end earlier. So a value that began early enough, or ends late enough, remains so, and is checked once for each.
///
/// Lee and Mathur (*Efficient decrease-and-conquer linearizability monitoring*, 2025) and Abdulla and others (*Efficient
/// linearizability monitoring*, 2025) also decide stacks value by value; the argument and the data structures here are different.
final class UniqueValueStack {
    /// The remaining values of a group: those from `from` to `to` that were not removed.
    private record Group(int from, int to) {}

    private final Part part;
    private final Budget budget;
    private final ResidencyIntervals stays;

    /// The values that are certainly on the stack for some time, sorted by its beginning.
    private final int[] stay;

    private final int size;
    private final BitSet left;

    /// The places before which a group continues.
    private final Coverage goesOn;

    /// The negated ends of the remaining values.
    private final MinimumTree ends;

    /// The values that are not known to have begun early enough, by the invocation of their push.
    private final MinimumTree begins;

    /// The values that began early enough, by the return of their pop, negated.
    private final MinimumTree begun;

    private final Moments moments = new Moments();

    private UniqueValueStack(ResidencyIntervals stays) {
        this.part = stays.part;
        this.budget = stays.budget;
        this.stays = stays;
        stay =
                Part.sorted(
                        stays.all().filter(v -> stays.addTo[v] < stays.takeFrom[v]),
                        v -> stays.addTo[v]);
        size = stay.length;
        left = new BitSet(size);
        left.set(0, size);
        goesOn = new Coverage(size);
        ends = new MinimumTree(size);
        begins = new MinimumTree(size);
        begun = new MinimumTree(size);
        for (int k = 0; k < size; k++) {
            budget.step();
            goesOn.cover(k + 1, reach(k), 1);
            ends.put(k, -end(k));
            begins.put(k, stays.addFrom[stay[k]]);
        }
    }

    static Decision decide(ResidencyIntervals stays) {
        return new UniqueValueStack(stays).decide();
    }

    private int start(int k) {
        return stays.addTo[stay[k]];
    }

    private int end(int k) {
        return stays.takeFrom[stay[k]];
    }

    /// The first value that begins after the end of this one.
    private int reach(int k) {
        int low = k + 1;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (start(middle) < end(k)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Decision decide() {
        stays.all().forEach(v -> stays.obstacles.setKey(v, stays.addFrom[v]));
        int[] empty = new int[stays.empties.size()];
        Decision broken = stays.emptyMoments(empty);
        broken = broken != null ? broken : nest();
        if (broken != null) {
            return broken;
        }
        stays.all()
                .filter(v -> stays.addTo[v] >= stays.takeFrom[v])
                .forEach(v -> stays.put(v, stays.takeFrom[v], moments));
        for (int e = 0; e < empty.length; e++) {
            moments.put(stays.empties.get(e), empty[e], 2);
        }
        return moments.witness(part);
    }

    /// Removes one bottom after the other; a task that is not a group is a pop that ends one.
    private @Nullable Decision nest() {
        Deque<Object> tasks = new ArrayDeque<>();
        split(0, size, tasks);
        while (!tasks.isEmpty()) {
            budget.step();
            Object task = tasks.pop();
            if (task instanceof int[] pop) {
                moments.put(pop[0], pop[1], 0);
                continue;
            }
            Group group = (Group) task;
            int first = start(group.from);
            int last = end(ends.smallest(group.from, group.to));
            int bottom = bottom(group, first, last);
            if (bottom < 0) {
                return withoutBottom(group, first, last);
            }
            int v = stay[bottom];
            // What is pushed during the time of the group lies above its bottom.
            stays.obstacles.requireRemoval(first, last, stays.takeTo[v]);
            moments.put(stays.add[v], first - 1, 3);
            if (last < History.NEVER) {
                tasks.push(new int[] {stays.take[v], last});
            }
            left.clear(bottom);
            ends.remove(bottom);
            begun.remove(bottom);
            goesOn.cover(bottom + 1, reach(bottom), -1);
            split(group.from, group.to, tasks);
        }
        return null;
    }

    private int bottom(Group group, int first, int last) {
        for (int k = begins.smallest(group.from, group.to);
                k >= 0 && stays.addFrom[stay[k]] < first;
                k = begins.smallest(group.from, group.to)) {
            begins.remove(k);
            begun.put(k, -stays.takeTo[stay[k]]);
        }
        int k = begun.smallest(group.from, group.to);
        return k >= 0 && stays.takeTo[stay[k]] >= last ? k : -1;
    }

    /// Makes a task of each group in a range, with the first one on top.
    private void split(int from, int to, Deque<Object> tasks) {
        Deque<Group> groups = new ArrayDeque<>();
        int k = left.nextSetBit(from);
        while (k >= 0 && k < to) {
            int end = goesOn.firstBare(k + 1, to);
            groups.push(new Group(k, end));
            k = left.nextSetBit(end);
        }
        groups.forEach(tasks::push);
    }

    private Decision withoutBottom(Group group, int first, int last) {
        int[] values =
                left.stream()
                        .filter(k -> k >= group.from && k < group.to)
                        .map(k -> stay[k])
                        .toArray();
        List<Integer> chain = stays.covering(first, last, values, stays.takeFrom);
        return stays.violated(
                "these were in the stack together, each with the next, so one of them was below the others all the time; but each was pushed after %s had returned or %s: %s"
                        .formatted(
                                part.words(stays.add[chain.getFirst()]),
                                last == History.NEVER
                                        ? "popped, which one of them never was"
                                        : "popped before "
                                                + part.words(stays.take[chain.getLast()])
                                                + " began",
                                stays.stories(chain)),
                chain);
    }
}
