package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Collects until when the values of a container must have been removed, because they are in the way of other removals. Values are the
/// intervals of [ResidencyIntervals], and times are ranks.
final class Obstacles {
    /// Each value with a key above `aboveKey` whose addition returned before `addedBefore` must be removed before `deadline`.
    private record Rule(int aboveKey, int addedBefore, int deadline) {}

    private final int[] keys;
    private final List<Rule> rules = new ArrayList<>();

    Obstacles(int values) {
        keys = new int[values];
    }

    /// Sets the key of a value, which the kind of container chooses: the higher it is, the sooner the value is removed.
    void setKey(int value, int key) {
        keys[value] = key;
    }

    /// Notes that all values that were added before one time must be removed before another.
    void requireRemoval(int addedBefore, int deadline) {
        requireRemoval(Integer.MIN_VALUE, addedBefore, deadline);
    }

    /// The same for only the values with a key above some.
    void requireRemoval(int aboveKey, int addedBefore, int deadline) {
        if (deadline != History.NEVER) {
            rules.add(new Rule(aboveKey, addedBefore, deadline));
        }
    }

    /// Computes the earliest deadline of each of some values, in O(n log n); [History#NEVER] for one that may stay.
    ///
    /// @param addTo by value, the return of its addition
    /// @return by value
    int[] computeDeadlines(int[] values, int[] addTo) {
        rules.sort(Comparator.comparingInt(Rule::addedBefore));
        // The limits are odd and the searched keys even, so the binary search never hits a limit.
        // It then returns the insertion point, which is well defined also among equal limits.
        long[] limits = rules.stream().mapToLong(rule -> 2L * rule.addedBefore - 1).toArray();
        int[] byKey = Part.sorted(IntStream.range(0, rules.size()), r -> rules.get(r).aboveKey);
        MinimumTree applying = new MinimumTree(rules.size());
        int[] deadlines = new int[keys.length];
        int next = 0;
        for (int value : Part.sorted(Arrays.stream(values), v -> keys[v])) {
            for (; next < byKey.length && rules.get(byKey[next]).aboveKey < keys[value]; next++) {
                applying.put(byKey[next], rules.get(byKey[next]).deadline);
            }
            int firstLater = ~Arrays.binarySearch(limits, 2L * addTo[value]);
            int earliest = applying.smallest(firstLater, rules.size());
            deadlines[value] = earliest < 0 ? History.NEVER : rules.get(earliest).deadline;
        }
        return deadlines;
    }
}
