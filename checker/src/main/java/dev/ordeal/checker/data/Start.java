package dev.ordeal.checker.data;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.ordeal.checker.history.Before;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Values;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A history and its check, where the name of the check says what each key held before the first operation: `linearizable kv from
/// {"a": 1}`. The history then begins so, and the check is that of the model alone.
public record Start(String check, History history) {
    /// The operations that write a value.
    private static final List<String> WRITES = List.of("put", "write");

    /// A history as its check says that it began.
    ///
    /// @throws IllegalArgumentException if this check cannot begin so
    public static Start of(String check, History history) {
        int from = check.indexOf(Models.FROM);
        if (from < 0) {
            return new Start(check, history);
        }
        String plain = check.substring(0, from);
        String value = check.substring(from + Models.FROM.length());
        String name = plain.substring(plain.lastIndexOf(' ') + 1);
        Optional<Map<String, @Nullable Object>> values = keys(value);
        if (TransactionCheck.named(plain).isPresent()) {
            return new Start(
                    plain,
                    Before.hidden(
                            history,
                            values.orElseGet(() -> sameForAll(value, history, Object::toString))));
        }
        if (values.isEmpty() && plain.equals(LinearizableCheck.PREFIX + "multi-register")) {
            Map<String, @Nullable Object> first =
                    Map.of(Before.nameOfKey(history, 0), sameForAll(value, history, key -> key));
            return new Start(plain, Before.written(history, first, "write", false));
        }
        if (plain.equals(EventualSet.NAME)) {
            return new Start(
                    plain,
                    Before.written(
                            history,
                            values.orElseGet(() -> everyKey(value, history)),
                            "add",
                            true));
        }
        Model<?> model = Models.named(name).orElseThrow();
        boolean whole = Models.named(name + Models.FROM + value).isPresent();
        if (values.isEmpty()) {
            return whole
                    ? new Start(spelled(check, from, history), history)
                    : byKey(plain, model, everyKey(value, history), history);
        }
        // A register may also hold a map.
        if (!model.byKey() || (whole && !Before.hasKey(history, values.get().keySet()))) {
            return new Start(check, history);
        }
        return byKey(plain, model, values.get(), history);
    }

    /// Where real time counts, a first client writes the values, so that the fast engines of the model apply. Otherwise its writes could
    /// come late, so the model begins with them.
    private static Start byKey(
            String plain, Model<?> model, Map<String, @Nullable Object> values, History history) {
        Set<String> known = model.vocabulary().operations().keySet();
        Optional<String> write = WRITES.stream().filter(known::contains).findFirst();

        Optional<String> f = write.or(() -> Models.adding(model));
        if (plain.startsWith(LinearizableCheck.PREFIX) && f.isPresent() && !model.needsInitial()) {
            return new Start(plain, Before.written(history, values, f.get(), write.isEmpty()));
        }
        Map<String, @Nullable Object> spelled = new LinkedHashMap<>(values);
        for (int i = 0; i < history.size(); i++) {
            Object seen =
                    history.resultId(i) == Values.NONE
                            ? null
                            : history.values().get(history.resultId(i));
            String key = Before.nameOfKey(history, i);
            if (seen != null
                    && !history.hasStrictTypes()
                    && seen.toString().equals(String.valueOf(values.get(key)))) {
                spelled.put(key, seen);
            }
        }
        String start = Models.FROM + Models.KEYS + JSON.valueToTree(spelled);
        if (Models.named(model.name() + start).isEmpty()) {
            throw new IllegalArgumentException(
                    "the model " + model.name() + " cannot start with these values by key");
        }
        return new Start(plain + start, history);
    }

    /// One value for all keys of transactions.
    private static <K> Map<K, @Nullable Object> sameForAll(
            String text, History history, Function<Object, K> name) {
        Object value = value(text);
        Map<K, @Nullable Object> values = new LinkedHashMap<>();
        Before.keys(history).forEach(key -> values.put(name.apply(key), value));
        return values;
    }

    /// A value as users type it: JSON, or a text without quotes.
    static @Nullable Object value(String text) {
        return elements("[" + text + "]")
                .filter(list -> list.size() == 1)
                .orElse(List.of(text))
                .getFirst();
    }

    /// The same elements for each key of the history, or for its only object.
    private static Map<String, @Nullable Object> everyKey(String value, History history) {
        List<?> elements =
                elements(value)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "--initial must be a list of elements, not " + value));
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (int i = 0; i < history.size(); i++) {
            values.put(Before.nameOfKey(history, i), elements);
        }
        return values;
    }

    /// The elements in a JSON array; empty for any other value.
    public static Optional<List<?>> elements(String value) {
        try {
            return Optional.ofNullable(JSON.readValue(value, List.class));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /// The check with its initial number as a text, if the history only has that. Databases answer numbers as texts.
    private static String spelled(String check, int from, History history) {
        String value = check.substring(from + Models.FROM.length());
        String name = check.substring(check.lastIndexOf(' ', from - 1) + 1, from);
        boolean register =
                Models.named(name).filter(model -> !model.accesses().isEmpty()).isPresent();
        if (!register || history.hasStrictTypes() || !value.matches("-?\\d+")) {
            return check;
        }
        boolean text = false;
        for (int i = 0; i < history.size(); i++) {
            int seen = history.resultId(i);
            Object answer = seen == Values.NONE ? null : history.values().get(seen);
            if (answer instanceof Long) {
                return check;
            }
            text |= value.equals(answer);
        }
        return text ? check.substring(0, from) + Models.FROM + '"' + value + '"' : check;
    }

    /// The values by key in a JSON object; empty for any other value.
    public static Optional<Map<String, @Nullable Object>> keys(String value) {
        try {
            return Optional.ofNullable(JSON.readValue(value, new TypeReference<>() {}));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }
}
