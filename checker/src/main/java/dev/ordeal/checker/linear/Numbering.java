package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import java.util.function.IntPredicate;

/// Numbers things that are kept elsewhere, from 0 in the order of their first appearance, without an object for each.
final class Numbering {
    private final Budget budget;

    /// With open addressing: the upper half has the hash, the lower half the number plus one; 0 is free.
    private long[] table = new long[64];

    private int size;

    /// @param budget for the memory
    Numbering(Budget budget) {
        this.budget = budget;
    }

    int size() {
        return size;
    }

    /// The number of a thing. One that is new gets the [size][#size] of before.
    ///
    /// @param isSame whether the thing with a known number is this one
    int of(int hash, IntPredicate isSame) {
        if (2 * size > table.length) {
            grow(); // First, so that no number is given when the budget ends here.
        }
        int slot = firstSlot(hash);
        for (long entry = table[slot]; entry != 0; entry = table[slot]) {
            if ((int) (entry >>> 32) == hash && isSame.test((int) entry - 1)) {
                return (int) entry - 1;
            }
            slot = (slot + 1) & (table.length - 1);
        }
        table[slot] = ((long) hash << 32) | ++size;
        return size - 1;
    }

    /// By the upper bits, so that a table that grows is filled from its beginning to its end.
    private int firstSlot(int hash) {
        return (hash * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(table.length - 1);
    }

    private void grow() {
        budget.take((long) Long.BYTES * table.length);
        long[] entries = table;
        table = new long[2 * entries.length];
        for (long entry : entries) {
            if (entry != 0) {
                int slot = firstSlot((int) (entry >>> 32));
                while (table[slot] != 0) {
                    slot = (slot + 1) & (table.length - 1);
                }
                table[slot] = entry;
            }
        }
    }
}
