package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Gives the steps of transactions their usual form: `["GET", "x", 1]` and `{"op": "select", "key": "x", "value": 1}` are `["r", "x", 1]`.
final class StepNames {
    private static final String NAME = "f|op|operation|type|kind|action";

    private final Values values;
    private final FieldNames fields = new FieldNames();

    /// The usual name for each that was seen, by their numbers.
    private final Map<Integer, Integer> names = new HashMap<>();

    StepNames(Values values) {
        this.values = values;
    }

    /// The same steps in that form. What is no step stays as it is, so that the check refuses it.
    int usual(int transaction) {
        if (!values.isList(transaction)) {
            return transaction;
        }
        int[] steps = new int[values.listSize(transaction)];
        boolean differs = false;
        for (int place = 0; place < steps.length; place++) {
            int step = values.element(transaction, place);
            steps[place] = named(values.isMap(step) ? asList(step) : step);
            differs |= steps[place] != step;
        }
        return differs ? values.ofList(steps, steps.length) : transaction;
    }

    private int asList(int step) {
        Map<String, @Nullable Object> parts =
                values.get(step) instanceof Map<?, ?> map ? FieldNames.plain(map) : Map.of();
        Object name = fields.first(parts, NAME);
        Object key = fields.first(parts, "key|k");
        Object value = fields.first(parts, Fields.VALUE + "|result");
        return name == null || key == null ? step : values.of(Arrays.asList(name, key, value));
    }

    private int named(int step) {
        if (!values.isList(step) || values.listSize(step) == 0) {
            return step;
        }
        int name = names.computeIfAbsent(values.element(step, 0), this::usualName);
        if (name == values.element(step, 0)) {
            return step;
        }
        int[] parts = new int[values.listSize(step)];
        Arrays.setAll(parts, place -> place == 0 ? name : values.element(step, place));
        return values.ofList(parts, parts.length);
    }

    private int usualName(int name) {
        String word = String.valueOf(values.get(name));
        if (word.equals("read") || word.equals("write")) {
            return name;
        }
        return switch (Vocabulary.plain(word)) {
            case "r", "read", "get", "select", "load", "fetch" -> values.ofText("r");
            case "w", "write", "put", "set", "update", "insert", "upsert", "store" ->
                    values.ofText("w");
            case "a", "append", "push", "rpush" -> values.ofText("append");
            default -> name;
        };
    }
}
