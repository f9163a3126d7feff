package dev.ordeal.checker.declared;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import java.math.BigDecimal;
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

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\{\\w+})}|\\{([A-Za-z]\\w*)}");
    private static final int MAX_SHOWN = 200;

    private Cells() {}

    /// The key, the drawn values, and the fields of the result, by name.
    static Map<String, Object> of(Operation operation) {
        Map<String, @Nullable Object> fields = new TreeMap<>();
        if (operation.result() instanceof Result.Value(Map<?, ?> result)) {
            result.forEach((name, value) -> fields.put(String.valueOf(name), value));
        }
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
