package dev.ordeal.checker.commit;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Identifies the clients' writes in logged entries. These have no command ids, so a value that only one operation wrote
/// serves as its id.
public final class LoggedWrites {
    private static final int SEVERAL = -1;

    /// How programs print that there is no value.
    private static final Pattern NO_VALUE = Pattern.compile("(?i)|-|none|null|nil|<nil>|undefined");

    private final History history;
    private final Map<String, Integer> operationByValue = new HashMap<>();
    private final Set<String> keys = new HashSet<>();

    /// The highest index that any node had logged, by the time of the history.
    private final NavigableMap<Long, Long> highestIndex = new TreeMap<>();

    public LoggedWrites(History history, List<NodeStreams> nodes, long originNanos) {
        this.history = history;
        for (int i = 0; i < history.size(); i++) {
            keys.add(key(i));
            String value = writtenValue(i);
            if (value != null) {
                operationByValue.merge(value, i, (one, other) -> SEVERAL);
            }
        }
        for (NodeStreams node : nodes) {
            node.applied()
                    .forEach(entry ->
                            highestIndex.merge(
                                    entry.nanos() - originNanos, entry.index(), Math::max));
        }
        long highest = Long.MIN_VALUE;
        for (Map.Entry<Long, Long> moment : highestIndex.entrySet()) {
            highest = Math.max(highest, moment.getValue());
            moment.setValue(highest);
        }
    }

    public @Nullable String idOfOperation(int operation) {
        String value = writtenValue(operation);
        return value != null && operationByValue.getOrDefault(value, SEVERAL) == operation
                ? value
                : null;
    }

    /// The id by key and value alone. An entry that replaced another one has an index that was logged before.
    public @Nullable String idAtAnyIndex(Applied entry) {
        String value = text(entry.value());
        int operation = operationByValue.getOrDefault(value, SEVERAL);
        return operation != SEVERAL && mayHaveKeyOf(entry, operation) ? value : null;
    }

    @Nullable String idOfEntry(Applied entry) {
        String id = idAtAnyIndex(entry);
        return id != null
                        && entry.index()
                                > indexBefore(Objects.requireNonNull(operationByValue.get(id)))
                ? id
                : null;
    }

    /// The highest index that was logged before the operation began, so that its own entry must come later; -1 if there is none.
    long indexBefore(int operation) {
        Map.Entry<Long, Long> before = highestIndex.lowerEntry(history.invokedNanos(operation));
        return before == null ? -1 : before.getValue();
    }

    /// Whether the entry may be this operation in another form: shortened, encoded, in a batch, or with the value that a
    /// compare-and-set expected.
    boolean mayHide(Applied entry, int operation) {
        String value = text(entry.value());
        boolean isUnexplained = !value.isEmpty() && idOfEntry(entry) == null;
        boolean isExpected =
                history.argument(operation) instanceof List<?> pair
                        && text(pair.getFirst()).equals(value);
        return mayHaveKeyOf(entry, operation) && (isUnexplained || isExpected);
    }

    /// A key that no client knows may be an internal name for any key.
    private boolean mayHaveKeyOf(Applied entry, int operation) {
        String key = text(entry.key());
        return key.isEmpty() || !keys.contains(key) || key.equals(key(operation));
    }

    private String key(int operation) {
        return text(history.key(operation));
    }

    boolean isCas(int operation) {
        return history.f(operation).equals("cas");
    }

    private @Nullable String writtenValue(int operation) {
        Object argument = history.argument(operation);
        Object value =
                switch (argument) {
                    case List<?> pair when isCas(operation) && pair.size() == 2 -> pair.getLast();
                    // A described operation that also has drawn values.
                    case Map<?, ?> fields -> fields.get("value");
                    case null, default -> argument;
                };
        String text = value instanceof String || value instanceof Number ? text(value) : "";
        return text.isEmpty() || Operation.reads(history.f(operation), argument) ? null : text;
    }

    /// Without quotes, and empty for no value.
    private static String text(@Nullable Object value) {
        String text = String.valueOf(value).strip();
        boolean isQuoted =
                text.length() > 1
                        && "\"'".indexOf(text.charAt(0)) >= 0
                        && text.charAt(0) == text.charAt(text.length() - 1);
        String bare = isQuoted ? text.substring(1, text.length() - 1) : text;
        return NO_VALUE.matcher(bare).matches() ? "" : bare;
    }
}
