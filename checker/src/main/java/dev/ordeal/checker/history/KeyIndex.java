package dev.ordeal.checker.history;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/// The operations of a history, grouped by key, in four bytes per operation.
final class KeyIndex {
    /// The numbers of the keys, ascending, with [Values#NONE] for operations without one.
    private final int[] keys;

    /// For each key, where its operations begin in [#operations]. The last element is their total number.
    private final int[] starts;

    private final int[] operations;

    KeyIndex(History history) {
        BitSet used = new BitSet();
        for (int i = 0; i < history.size(); i++) {
            used.set(history.keyId(i) - Values.NONE);
        }
        keys = used.stream().map(bit -> bit + Values.NONE).toArray();
        starts = new int[keys.length + 1];
        for (int i = 0; i < history.size(); i++) {
            starts[Arrays.binarySearch(keys, history.keyId(i)) + 1]++;
        }
        for (int place = 0; place < keys.length; place++) {
            starts[place + 1] += starts[place];
        }
        operations = new int[history.size()];
        int[] next = starts.clone();
        for (int i = 0; i < history.size(); i++) {
            operations[next[Arrays.binarySearch(keys, history.keyId(i))]++] = i;
        }
    }

    IntStream keyIds() {
        return Arrays.stream(keys);
    }

    IntStream operationsOn(int keyId) {
        int place = Arrays.binarySearch(keys, keyId);
        return place < 0
                ? IntStream.empty()
                : Arrays.stream(operations, starts[place], starts[place + 1]);
    }
}
