package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the fields of JSON objects whose names match a regular expression.
public final class FieldNames {

    /// Makes the names of fields lower-case, without underscores and hyphens. Whoever delivers objects adds names with `_` or `@`.
    public static Map<String, @Nullable Object> plain(Map<?, ?> object) {
        return Fields.of(object).all();
    }

    public boolean matches(String name, String pattern) {
        return Fields.matches(name, pattern);
    }

    public Optional<Map.Entry<String, @Nullable Object>> field(
            Map<String, @Nullable Object> fields, String pattern) {
        return fields.entrySet().stream()
                .filter(field -> matches(field.getKey(), pattern) && field.getValue() != null)
                .findFirst();
    }

    public @Nullable Object first(Map<String, @Nullable Object> fields, String pattern) {
        return new Fields(fields).first(pattern);
    }

    public boolean has(Map<String, @Nullable Object> fields, String pattern) {
        return new Fields(fields).has(pattern);
    }
}
