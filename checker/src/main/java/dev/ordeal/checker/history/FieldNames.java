package dev.ordeal.checker.history;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the fields of JSON objects whose names match a regular expression.
public final class FieldNames {
    /// By pattern: whether each name fits, because every object has the same names.
    private final Map<String, Map<String, Boolean>> matched = new HashMap<>();

    /// Makes the names of fields lower-case, without underscores and hyphens. Whoever delivers objects adds names with `_` or `@`.
    public static Map<String, @Nullable Object> plain(Map<?, ?> object) {
        Map<String, @Nullable Object> plain = new LinkedHashMap<>();
        object.forEach((field, value) -> {
            String name = String.valueOf(field);
            if (!name.startsWith("_") && !name.startsWith("@")) {
                plain.put(plainName(name), value);
            }
        });
        if (plain.get("type") instanceof String type && type.matches("ok|fail|info")) {
            plain.put("status", plain.remove("type"));
        }
        return plain;
    }

    static String plainName(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
    }

    public boolean matches(String name, String pattern) {
        return matched.computeIfAbsent(pattern, first -> new HashMap<>())
                .computeIfAbsent(name, unseen -> name.matches(pattern));
    }

    public Optional<Map.Entry<String, @Nullable Object>> field(
            Map<String, @Nullable Object> fields, String pattern) {
        return fields.entrySet().stream()
                .filter(field -> matches(field.getKey(), pattern) && field.getValue() != null)
                .findFirst();
    }

    public @Nullable Object first(Map<String, @Nullable Object> fields, String pattern) {
        return field(fields, pattern).map(Map.Entry::getValue).orElse(null);
    }

    public boolean has(Map<String, @Nullable Object> fields, String pattern) {
        return fields.keySet().stream().anyMatch(name -> matches(name, pattern));
    }
}
