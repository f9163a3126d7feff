package dev.ordeal.checker.history;

import java.util.BitSet;
import java.util.Map;
import java.util.Set;

/// Finds the keys and the values in an argument or an answer: in the steps of a transaction, `[["w", key, value]]`, in a map by key, in a
/// list, or alone.
final class Steps {
    private static final Set<String> READS = Set.of("r", "read", "poll");
    private static final Set<String> WRITES = Set.of("w", "write", "append", "send");

    private final Values values;

    /// By number of a value: whether it was looked at, and whether it is one of these words.
    private final BitSet known = new BitSet();

    private final BitSet reads = new BitSet();
    private final BitSet writes = new BitSet();

    Steps(Values values) {
        this.values = values;
    }

    interface Sink {
        void take(int value, int key);
    }

    interface Replacement {
        int of(int value, int key);
    }

    private boolean isStep(int value) {
        return values.isList(value)
                && values.listSize(value) > 1
                && values.listSize(value) < 4
                && isWord(values.element(value, 0));
    }

    private boolean isWord(int value) {
        if (!known.get(value)) {
            known.set(value);
            String word = values.isText(value) ? String.valueOf(values.get(value)) : "";
            reads.set(value, READS.contains(word));
            writes.set(value, WRITES.contains(word));
        }
        return reads.get(value) || writes.get(value);
    }

    /// The last value in an answer, which is enough to tell how a store spells them.
    int last(int value) {
        boolean parts = values.isList(value) || values.isMap(value);
        int size = parts ? values.listSize(value) : 0;
        return size == 0 ? (parts ? Values.NONE : value) : last(values.element(value, size - 1));
    }

    /// Adds the keys that stand in the value itself.
    void keys(int value, BitSet keys) {
        if (values.isMap(value)) {
            for (int i = 0; i < values.listSize(value); i += 2) {
                keys.set(values.element(value, i));
            }
        } else if (values.isList(value)
                && values.listSize(value) > 0
                && isStep(values.element(value, 0))) {
            for (int i = 0; i < values.listSize(value); i++) {
                if (isStep(values.element(value, i))) {
                    keys.set(values.element(values.element(value, i), 1));
                }
            }
        }
    }

    /// Passes on each value that an argument writes with its key, which is this one unless it has its own.
    void written(int value, int key, Sink sink) {
        if (values.isList(value)) {
            boolean step = isStep(value);
            int own = step ? values.element(value, 1) : key;
            boolean reading = step && reads.get(values.element(value, 0));
            for (int i = step ? 2 : 0; i < values.listSize(value) && !reading; i++) {
                written(values.element(value, i), own, sink);
            }
        } else if (values.isMap(value)) {
            for (int i = 0; i < values.listSize(value); i += 2) {
                written(values.element(value, i + 1), values.element(value, i), sink);
            }
        } else if (value != Values.NONE) {
            sink.take(value, key);
        }
    }

    /// The same with other values.
    int replaced(int value, int key, Replacement other) {
        boolean list = values.isList(value);
        if (!list && !values.isMap(value)) {
            return value == Values.NONE ? value : other.of(value, key);
        }
        int[] parts = new int[values.listSize(value)];
        boolean step = list && isStep(value);
        boolean differs = false;
        for (int i = 0; i < parts.length; i++) {
            int part = values.element(value, i);
            boolean name = list ? step && i < 2 : i % 2 == 0;
            int own = list ? step ? values.element(value, 1) : key : values.element(value, i & ~1);
            parts[i] = name ? part : replaced(part, own, other);
            differs |= parts[i] != part;
        }
        if (!differs) {
            return value;
        }
        return list ? values.ofList(parts, parts.length) : values.ofMap(parts);
    }

    /// The same with other keys.
    int withKeys(int value, Map<Integer, Integer> other) {
        boolean list = values.isList(value);
        if (!list && !values.isMap(value)) {
            return value;
        }
        int[] parts = new int[values.listSize(value)];
        boolean step = list && isStep(value);
        for (int i = 0; i < parts.length; i++) {
            int part = values.element(value, i);
            boolean key = list ? step && i == 1 : i % 2 == 0;
            parts[i] = key ? other.getOrDefault(part, part) : withKeys(part, other);
        }
        return list ? values.ofList(parts, parts.length) : values.ofMap(parts);
    }
}
