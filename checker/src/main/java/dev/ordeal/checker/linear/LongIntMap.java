package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Budget;
import java.util.Arrays;

/// A map from longs to numbers, with open addressing and without removal of single keys. Keys are at least 0; the value 0 means that the key is
/// missing.
final class LongIntMap {
    private final Budget budget;
    private long[] keys = new long[64];
    private int[] values = new int[64];
    private int size;

    /// @param budget for the memory
    LongIntMap(Budget budget) {
        this.budget = budget;
    }

    int get(long key) {
        return values[slot(key)];
    }

    int size() {
        return size;
    }

    /// The number of a key: from 1, in the order of their first uses.
    int number(long key) {
        int known = get(key);
        if (known == 0) {
            known = size + 1;
            put(key, known);
        }
        return known;
    }

    void put(long key, int value) {
        int slot = slot(key);
        size += values[slot] == 0 ? 1 : 0;
        keys[slot] = key;
        values[slot] = value;
        if (size * 2 > keys.length) {
            grow();
        }
    }

    void clear() {
        Arrays.fill(values, 0);
        size = 0;
    }

    private void grow() {
        budget.take(12L * keys.length);
        long[] oldKeys = keys;
        int[] oldValues = values;
        keys = new long[oldKeys.length * 2];
        values = new int[keys.length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldValues[i] != 0) {
                int slot = slot(oldKeys[i]);
                keys[slot] = oldKeys[i];
                values[slot] = oldValues[i];
            }
        }
    }

    /// The place of a key, or the one where it belongs.
    private int slot(long key) {
        long mixed = key * 0x9E3779B97F4A7C15L;
        int mask = keys.length - 1;
        int slot = (int) (mixed ^ (mixed >>> 32)) & mask;
        while (values[slot] != 0 && keys[slot] != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
