package dev.ordeal.checker.formats;

import dev.ordeal.checker.answers.Fields;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The fields of one request, by their plain names: those of its line, and those of an object in it, such as Porcupine's `Input`. It
/// remembers which ones were read, so that no other is dropped silently.
final class RequestParts {
    private final Map<String, @Nullable Object> line;
    private final @Nullable String container;
    private final Map<?, ?> input;
    private final Map<String, @Nullable Object> all;
    private final Set<String> read = new HashSet<>();

    /// @param container the field of the line that holds the request; null if there is none
    RequestParts(Map<String, @Nullable Object> line, @Nullable String container) {
        this.line = line;
        this.container = container;
        this.input =
                container != null && line.get(container) instanceof Map<?, ?> map ? map : Map.of();
        this.all = new HashMap<>(line);
        if (container != null) {
            all.remove(container);
        }
        all.putAll(Fields.of(input).all());
    }

    Map<String, @Nullable Object> all() {
        return all;
    }

    /// The object that holds the request, as the file has it; empty if there is none.
    Map<?, ?> input() {
        return input;
    }

    /// Whether the request is an object of its own.
    boolean hasContainer() {
        return container != null;
    }

    boolean has(String pattern) {
        return new Fields(all).has(pattern);
    }

    /// Reads the first field with such a name that has a value.
    @Nullable Object take(String pattern) {
        for (Map.Entry<String, @Nullable Object> field : all.entrySet()) {
            if (field.getValue() != null && Fields.matches(field.getKey(), pattern)) {
                read.add(field.getKey());
                return field.getValue();
            }
        }
        return null;
    }

    /// Counts all fields with such names as read.
    void skip(String pattern) {
        all.keySet().stream().filter(name -> Fields.matches(name, pattern)).forEach(read::add);
    }

    /// The fields that were not read, by their paths in the file.
    ///
    /// @param mayBeAsked whether a field of the line itself may belong to the request
    /// @param spelling returns the file's name for a field of the line
    Map<String, @Nullable Object> findUnread(
            BiPredicate<String, @Nullable Object> mayBeAsked, UnaryOperator<String> spelling) {
        Map<String, @Nullable Object> unread = new LinkedHashMap<>();
        input.forEach((name, value) -> {
            if (container != null && !read.contains(Fields.plainName("" + name))) {
                unread.put(spelling.apply(container) + "." + name, value);
            }
        });
        line.forEach((name, value) -> {
            if (!name.equals(container) && !read.contains(name) && mayBeAsked.test(name, value)) {
                unread.put(spelling.apply(name), value);
            }
        });
        return unread;
    }

    /// All fields of the request, by their names in the file. The parameters are those of [#findUnread].
    Map<String, @Nullable Object> whole(
            BiPredicate<String, @Nullable Object> mayBeAsked, UnaryOperator<String> spelling) {
        Map<String, @Nullable Object> whole = new LinkedHashMap<>();
        line.forEach((name, value) -> {
            if (!name.equals(container) && mayBeAsked.test(name, value)) {
                whole.put(spelling.apply(name), value);
            }
        });
        input.forEach((name, value) -> whole.put("" + name, value));
        return whole;
    }
}
