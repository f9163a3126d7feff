package dev.ordeal.checker.history;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The values that clients sent to each key, and those that the object began with.
final class WrittenValues {
    /// Stand for any map and any list.
    static final int A_MAP = -2;

    static final int A_LIST = -3;

    /// Stand for what increments and deletions leave.
    static final int A_SUM = -4;

    static final int A_DELETION = -5;

    private final Set<Integer> initial = new HashSet<>();

    /// Pairs of a key and a value; sorted.
    private final long[] pairs;

    WrittenValues(Columns columns) {
        Values values = columns.values;
        columns.how.vocabulary().initial().forEach(value -> initial.add(values.of(value)));
        LongStream.Builder sent = LongStream.builder();
        int watch = columns.names.ofText("watch");
        int cas = columns.names.ofText("cas");
        Map<Integer, Integer> effects = new HashMap<>();
        Stream.of("increment", "decrement").forEach(f -> effects.put(columns.names.find(f), A_SUM));
        Stream.of("delete", "delete-if-present", "get-and-delete", "compare-and-delete")
                .forEach(f -> effects.put(columns.names.find(f), A_DELETION));
        for (int i = 0; i < columns.size; i++) {
            Integer effect = effects.get(columns.f[i]);
            if (effect != null) {
                sent.add(pair(columns.key[i], effect));
            }
            // The argument of a watch is a revision.
            int argument = columns.f[i] == watch ? Values.NONE : columns.argument[i];
            boolean both = columns.f[i] == cas && values.isList(argument);
            for (int place = 0;
                    argument > Values.ABSENT && place < (both ? values.listSize(argument) : 1);
                    place++) {
                int value = both ? values.element(argument, place) : argument;
                sent.add(pair(columns.key[i], value));
                if (values.isMap(value) || values.isList(value)) {
                    sent.add(pair(columns.key[i], values.isMap(value) ? A_MAP : A_LIST));
                }
            }
        }
        pairs = sent.build().toArray();
        Arrays.sort(pairs);
    }

    boolean has(int key, int value) {
        return Arrays.binarySearch(pairs, pair(key, value)) >= 0 || initial.contains(value);
    }

    private static long pair(int key, int value) {
        return ((long) key << 32) + value;
    }
}
