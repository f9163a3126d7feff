package dev.ordeal.checker.linear;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Gives each required operation of a counter a *slot* while it is open: one bit of a `long`, which is reused after its return.
final class CounterSlots {
    private static final int CACHED_LEVELS = 256;

    /// The required operations that are open at a level.
    ///
    /// @param earlierEquals for each addition, the slots of equal ones that return earlier, and so can always be placed before it
    // Never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Open(int level, int[] additions, long[] earlierEquals, int[] reads) {}

    private final CounterOps ops;
    private final Deadlines deadlines;
    private final long[] slots;
    private final @Nullable Open[] cache = new Open[CACHED_LEVELS];
    private boolean areEnough = true;

    CounterSlots(Part part, CounterOps ops, Deadlines deadlines) {
        this.ops = ops;
        this.deadlines = deadlines;
        slots = new long[part.size()];
        long taken = 0;
        for (int level = 0, i = 0; level < deadlines.count(); level++) {
            for (; i < deadlines.countInvoked(level); i++) {
                if (part.required(i)) {
                    slots[i] = Long.lowestOneBit(~taken);
                    taken |= slots[i];
                    areEnough &= slots[i] != 0;
                }
            }
            taken &= ~slots[deadlines.due(level)];
        }
    }

    /// Whether never more operations are open than there are slots.
    boolean areEnough() {
        return areEnough;
    }

    /// The slot of an operation; 0 for an optional one.
    long of(int operation) {
        return slots[operation];
    }

    Open listOpen(int level) {
        Open open = cache[level % CACHED_LEVELS];
        if (open == null || open.level != level) {
            open = splitReadsFromAdditions(level, deadlines.listOverlapping(level, level + 1));
            cache[level % CACHED_LEVELS] = open;
        }
        return open;
    }

    private Open splitReadsFromAdditions(int level, int[] operations) {
        int[] additions = new int[operations.length];
        int[] reads = new int[operations.length];
        int additionCount = 0;
        int readCount = 0;
        for (int i : operations) {
            if (ops.amount(i) == 0) {
                reads[readCount++] = i;
            } else {
                additions[additionCount++] = i;
            }
        }
        additions = Arrays.copyOf(additions, additionCount);
        long[] earlierEquals = new long[additionCount];
        for (int a = 0; a < additionCount; a++) {
            for (int other : additions) {
                if (ops.areEqual(additions[a], other)
                        && deadlines.levelOf(other) < deadlines.levelOf(additions[a])) {
                    earlierEquals[a] |= slots[other];
                }
            }
        }
        return new Open(level, additions, earlierEquals, Arrays.copyOf(reads, readCount));
    }
}
