package dev.ordeal.applicationchecks.declared;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The values in rows and operations. They are compared as texts, because the same id is a number in a table and a text in a form.
final class Cells {
    static final String KEY = "key";
    static final String VALUE = "value";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\{\\w+})}|\\{([A-Za-z]\\w*)}");
    private static final int MAX_SHOWN = 200;

    private Cells() {}

    /// The key, the drawn values, and the fields of the result, by name.
    static Map<String, Object> of(Operation operation) {
        Map<String, @Nullable Object> fields = new TreeMap<>();
        if (operation.result() instanceof Result.Value(Map<?, ?> result)) {
            result.forEach((name, value) -> fields.put(String.valueOf(name), value));
        }
        return withSent(fields, operation);
    }

    /// The key and the drawn values.
    static Map<String, Object> sentBy(Operation operation) {
        return withSent(new TreeMap<>(), operation);
    }

    private static Map<String, Object> withSent(
            Map<String, @Nullable Object> fields, Operation operation) {
        if (operation.argument() instanceof Map<?, ?> drawn) {
            drawn.forEach((name, value) -> fields.put(String.valueOf(name), value));
        } else {
            fields.put(VALUE, operation.argument());
        }
        fields.put(KEY, operation.key());
        Map<String, Object> present = new TreeMap<>();
        fields.forEach((name, value) -> {
            if (value != null) {
                present.put(name, value);
            }
        });
        return present;
    }

    /// The plain values and the empty lists and objects of a row, by their JSON pointers.
    static Map<String, JsonNode> fields(JsonNode row) {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        addFields(JsonPointer.empty(), row, fields);
        return fields;
    }

    private static void addFields(JsonPointer at, JsonNode node, Map<String, JsonNode> fields) {
        if (node.isEmpty()) {
            fields.put(at.toString(), node);
        }
        node.properties()
                .forEach(field ->
                        addFields(at.appendProperty(field.getKey()), field.getValue(), fields));
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            addFields(at.appendIndex(i), node.get(i), fields);
        }
    }

    /// For each field of a row that has one of these values, by its pointer, the `where` that asks for it.
    static Map<String, String> conditionsFor(JsonNode row, Map<String, Object> values) {
        Map<String, String> conditions = new LinkedHashMap<>();
        fields(row)
                .forEach((pointer, field) ->
                        values.forEach((name, value) -> {
                            if (text(field).equals(text(value))) {
                                conditions.putIfAbsent(
                                        pointer,
                                        "where: {%s: \"{%s}\"}"
                                                .formatted(
                                                        pointer.isEmpty() ? "/" : pointer, name));
                            }
                        }));
        return conditions;
    }

    /// The history has the price 12.50 as 12.5.
    static String withoutTrailingZeros(String text) {
        return text.matches("-?\\d+\\.\\d+") ? text.replaceFirst("\\.?0+$", "") : text;
    }

    /// The elements of a list, no row for an absent value, and otherwise the answer as one row.
    static List<JsonNode> rows(Result answer) {
        if (!(answer instanceof Result.Value(Object value))) {
            return List.of(JSON.createObjectNode());
        }
        if (value == null) {
            return List.of();
        }
        JsonNode json = JSON.valueToTree(value);
        return json.isArray() ? json.valueStream().toList() : List.of(json);
    }

    static JsonNode json(Object value) {
        return JSON.valueToTree(value);
    }

    static String text(@Nullable Object value) {
        JsonNode json = value instanceof JsonNode node ? node : JSON.valueToTree(value);
        return json.isValueNode() ? json.asText() : json.toString();
    }

    static Optional<BigDecimal> number(String text) {
        return Optional.of(text.strip())
                .filter(digits -> digits.matches("[-+]?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?"))
                .map(BigDecimal::new);
    }

    static Stream<String> namesIn(String template) {
        return PLACEHOLDER
                .matcher(template)
                .results()
                .map(found -> found.group(2))
                .filter(Objects::nonNull);
    }

    static String fill(String template, Map<String, Object> values) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found ->
                        Matcher.quoteReplacement(
                                found.group(2) == null
                                        ? found.group(1)
                                        : text(values.get(found.group(2)))));
    }

    static String shown(Object value) {
        String json = JSON.valueToTree(value).toString();
        return json.length() > MAX_SHOWN ? json.substring(0, MAX_SHOWN) + "…" : json;
    }

    static String rowCount(int rows) {
        return rows + (rows == 1 ? " row" : " rows");
    }
}
