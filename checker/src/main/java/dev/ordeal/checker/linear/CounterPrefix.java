package dev.ordeal.checker.linear;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/// The beginning of an order of a counter's operations, in a [CounterBeam]. It stores only its last addition; reads follow from that,
/// because they are placed as soon as they fit.
final class CounterPrefix {
    final @Nullable CounterPrefix parent;
    final int addition;
    final long count;

    /// The [level][Deadlines] of the first return without a place, and the [slots][CounterSlots] of the open operations that have one.
    int level;

    long done;

    /// The number of its additions that certainly happened.
    int requiredAdditions;

    /// Its additions with an unknown outcome, by their indexes among all such additions; their sum; and what they take from its score.
    BitSet used;

    long usedSum;
    double penalty;

    /// The logarithm of how likely it is, compared with other prefixes of its length.
    double score;

    /// The next prefix with the same hash, while its layer is built.
    @Nullable CounterPrefix nextInBucket;

    /// Makes the empty prefix.
    CounterPrefix(long initial) {
        parent = null;
        addition = -1;
        count = initial;
        used = new BitSet();
    }

    /// @param slot that of the addition; 0 if its outcome is unknown
    CounterPrefix(CounterPrefix parent, int addition, long amount, long slot) {
        this.parent = parent;
        this.addition = addition;
        count = parent.count + amount;
        level = parent.level;
        done = parent.done | slot;
        requiredAdditions = parent.requiredAdditions + (slot == 0 ? 0 : 1);
        used = parent.used;
        usedSum = parent.usedSum;
        penalty = parent.penalty;
    }

    /// Notes that its last addition is the one with this index among those with an unknown outcome.
    void markUsed(int index, long amount) {
        used = (BitSet) used.clone();
        used.set(index);
        usedSum += amount;
    }

    boolean contains(long slot) {
        return (done & slot) != 0;
    }

    /// Whether both have the same count and the same required operations.
    boolean isLike(CounterPrefix other) {
        return done == other.done && level == other.level && count == other.count;
    }

    int computeHash() {
        return (int) Hashes.mix(done + Hashes.mix(count * 1_000_003 + level));
    }
}
