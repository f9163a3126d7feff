package dev.ordeal.checker.history;

import dev.ordeal.checker.answers.Fields;
import dev.ordeal.checker.answers.UnreadField;
import dev.ordeal.checker.answers.UserRules;
import dev.ordeal.checker.history.HistoryBuilder.Columns;
import dev.ordeal.checker.history.HistoryLines.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads what the line of a call has besides its operation, key and value: further parts of the key, the length of a lease, and fields
/// that the model does not read.
final class RequestLines {
    private final Columns columns;
    private final Values values;
    private final Import how;
    private final Map<String, UserRules> rules;
    private final RequestFields unread;
    private final Leases leases;

    /// The number of requests of each operation.
    private final Map<String, long[]> counts = new HashMap<>();

    /// By process: the key of its latest call as the line had it, if parts were added to it.
    private final Map<Integer, Integer> recordedKeys = new HashMap<>();

    RequestLines(Columns columns, Import how, Map<String, UserRules> rules) {
        this.columns = columns;
        this.values = columns.values;
        this.how = how;
        this.rules = rules;
        this.unread = new RequestFields(how.vocabulary());
        this.leases = new Leases(how);
    }

    /// Reads the line of the next call, and completes its key.
    ///
    /// @param others its other fields
    /// @param timed whether the file has times
    void readCall(Line line, String f, Map<String, @Nullable Object> others, boolean timed) {
        counts.computeIfAbsent(f, first -> new long[1])[0]++;
        if (!recordedKeys.isEmpty()) {
            recordedKeys.remove(line.process);
        }
        boolean isLease = timed && leases.isGrant(f);
        if (others.isEmpty() && !isLease) {
            return;
        }
        Map<String, @Nullable Object> rest = new LinkedHashMap<>(others);
        addKeyParts(line, rest);
        if (how.vocabulary().wholeCalls()) {
            return;
        }
        if (isLease) {
            rest.entrySet()
                    .removeIf(field -> leases.take(columns.size, field.getKey(), field.getValue()));
            if (values.isMap(line.value) && values.get(line.value) instanceof Map<?, ?> parts) {
                parts.forEach((name, part) -> leases.take(columns.size, "" + name, part));
            }
        }
        Object key = line.key == Values.NONE ? null : values.get(line.key);
        rest.forEach((path, value) -> {
            if (!isRead(f, UnreadField.nameOf(path))) {
                unread.add(line.number, f, key, path, value);
            }
        });
    }

    /// Reads the line of a return, which may repeat the key without its further parts, or say for how long a lease was granted.
    void readReturn(Line line, String f, Map<String, @Nullable Object> others, int operation) {
        if (!recordedKeys.isEmpty()
                && recordedKeys.getOrDefault(line.process, Values.NONE) == line.key) {
            line.key = Values.NONE;
        }
        if (operation >= 0 && leases.isGrant(f)) {
            others.forEach((name, value) -> leases.take(operation, name, value));
        }
    }

    /// Whether a field of a return is read here.
    boolean reads(String f, String field) {
        return FieldRoles.isKeyPart(field) || (leases.isGrant(f) && Leases.isLength(field));
    }

    private boolean isRead(String f, String name) {
        UserRules own = rules.get(f);
        return (own != null && own.names(name))
                || (f.equals("watch") && Fields.matches(name, Fields.START_REVISION));
    }

    /// Makes the key a list of the parts, in the order of their names, and of the key itself.
    private void addKeyParts(Line line, Map<String, @Nullable Object> others) {
        Map<String, @Nullable Object> parts = new TreeMap<>(others);
        parts.keySet().removeIf(name -> !FieldRoles.isKeyPart(name));
        others.keySet().removeAll(parts.keySet());
        List<@Nullable Object> key = new ArrayList<>(parts.values());
        key.removeIf(part -> part == null || part.equals(""));
        if (!key.isEmpty()) {
            recordedKeys.put(line.process, line.key);
            if (line.key != Values.NONE) {
                key.add(values.get(line.key));
            }
            line.key = values.of(key);
        }
    }

    /// The paths of the fields that the model does not read.
    Set<String> unreadPaths() {
        return unread.paths();
    }

    /// Adds to a history the ends of its leases, and the doubts about unread fields.
    History complete(History history) {
        Map<String, Long> requests = new HashMap<>();
        counts.forEach((f, count) -> requests.put(f, count[0]));
        return unread.attachTo(leases.addExpiries(history), requests);
    }
}
