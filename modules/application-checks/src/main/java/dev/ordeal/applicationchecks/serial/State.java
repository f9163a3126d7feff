package dev.ordeal.applicationchecks.serial;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeSet;

/// What one round of reads has shown, in a form that does not depend on the key or on the order of lists. A field that is missing, `null`
/// or an empty list has no entry.
///
/// @param values sorted; a field within a list has one for each element
record State(NavigableMap<Field, List<String>> values) {
    List<String> at(Field field) {
        return values.getOrDefault(field, List.of());
    }

    NavigableSet<Field> differences(State other) {
        NavigableSet<Field> fields = new TreeSet<>(values.keySet());
        fields.addAll(other.values.keySet());
        fields.removeIf(field -> at(field).equals(other.at(field)));
        return fields;
    }

    /// The number of elements of the lists at a field of [Field.Aspect#LENGTH].
    int length(Field field) {
        return at(field).stream().mapToInt(Integer::parseInt).sum();
    }

    /// Whether a list is shorter than in another state, and has nothing that it lacks there.
    boolean hasOnlyFewer(String list, State other) {
        Field length = new Field(list, Field.Aspect.LENGTH);
        return length(length) < other.length(length)
                && values.keySet().stream()
                        .filter(field ->
                                field.isWithin(list) && field.aspect() == Field.Aspect.VALUE)
                        .allMatch(field -> {
                            List<String> unmatched = new ArrayList<>(other.at(field));
                            return at(field).stream().allMatch(unmatched::remove);
                        });
    }

    /// How many values of a field repeat another one.
    int repetitions(Field field) {
        return at(field).size() - (int) at(field).stream().distinct().count();
    }
}
