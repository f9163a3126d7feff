package dev.ordeal.checker.history;

import dev.ordeal.checker.history.HistoryBuilder.Columns;
import java.util.List;

/// Finds out whether the additions to a counter answer the new number. If they do, they are `add-and-get`. Many clients repeat the argument
/// instead, and databases answer how many rows were changed, which is 1.
final class Sums {
    static final String ADDS_AND_GETS = "add-and-get";
    private static final String DECREMENT = "decrement";
    private static final List<String> ADDS = List.of("add", "increment", DECREMENT);

    private Sums() {}

    static void find(Columns columns) {
        for (String f : ADDS) {
            int name = columns.names.find(f);
            boolean answers = name != Values.NONE && answers(columns, name);
            for (int i = 0; i < columns.size && answers; i++) {
                if (adds(columns, i, name)) {
                    long by = columns.values.asLong(columns.argument[i]);
                    columns.f[i] = columns.names.ofText(ADDS_AND_GETS);
                    columns.argument[i] = columns.values.ofLong(f.equals(DECREMENT) ? -by : by);
                }
            }
        }
    }

    private static boolean adds(Columns columns, int i, int name) {
        return columns.f[i] == name
                && columns.values.isLong(columns.argument[i])
                && columns.values.isLong(columns.result[i]);
    }

    private static boolean answers(Columns columns, int name) {
        for (int i = 0; i < columns.size; i++) {
            if (adds(columns, i, name)
                    && columns.result[i] != columns.argument[i]
                    && columns.values.asLong(columns.result[i]) != 1) {
                return true;
            }
        }
        return false;
    }
}
