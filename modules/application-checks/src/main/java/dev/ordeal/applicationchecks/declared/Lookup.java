package dev.ordeal.applicationchecks.declared;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The search of an `each` check for the row of one operation.
///
/// @param values the key, what the operation sent, and what it or some of its requests kept
record Lookup(DeclaredCheck check, Operation call, Map<String, Object> values) {
    Lookup(DeclaredCheck check, Operation call) {
        this(check, call, Cells.of(call));
    }

    /// The names of the values by which a row is found.
    static Set<String> identifying(DeclaredCheck check) {
        Set<String> names = new TreeSet<>(check.source().values());
        check.where().values().stream().flatMap(Cells::namesIn).forEach(names::add);
        if (check.source().isPerKey()) {
            names.add(Cells.KEY);
        }
        return names;
    }

    /// The same with further or other values.
    Lookup with(Map<String, Object> others) {
        Map<String, Object> all = new TreeMap<>(values);
        all.putAll(others);
        return new Lookup(check, call, all);
    }

    /// The texts of the values by which the row is found.
    Map<String, Object> identity() {
        Map<String, Object> identity = new TreeMap<>(values);
        identity.keySet().retainAll(identifying(check));
        identity.replaceAll((name, value) -> Cells.text(value));
        return identity;
    }

    /// False if a value is missing, such as the id of an operation that was refused.
    boolean isPossible() {
        return values.keySet().containsAll(identifying(check));
    }

    DeclaredCheck.Read read() {
        return check.readFor(call, values);
    }

    /// The rows of an answer that are this operation's.
    List<JsonNode> rowsIn(Inspection.Answer answer) {
        return answer.matching(check, identity());
    }

    /// `buy with order 7`
    String text() {
        Map<String, Object> identity = identity();
        return identity.entrySet().stream()
                .map(value -> value.getKey() + " " + value.getValue())
                .collect(
                        Collectors.joining(
                                ", ", call.f() + (identity.isEmpty() ? "" : " with "), ""));
    }
}
