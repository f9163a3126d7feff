package dev.ordeal.checker.history;

import static java.util.stream.Collectors.toSet;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What readers must know of the model that will judge a history.
///
/// @param operations by their names: what it means if one was denied
/// @param synonyms what people also call an operation, and its name in the model
/// @param replies by the names of operations: what they answer. The answers of others reach the model as they are
public record Vocabulary(
        Map<String, Denial> operations, Map<String, String> synonyms, Map<String, Reply> replies) {
    /// Nothing is known of the model, so names are left as they are.
    public static final Vocabulary NONE = new Vocabulary(Map.of(), Map.of(), Map.of());

    public Vocabulary {
        operations = Map.copyOf(operations);
        synonyms = Map.copyOf(synonyms);
        replies = Map.copyOf(replies);
    }

    /// What it means if the operation with this name, which is the model's, was denied.
    public Denial denial(String f) {
        Denial own = operations.get(f);
        return own == null ? Denial.usual(f) : own;
    }

    /// The model's name for an operation, which a file may also write as `compareAndSet` or `COMPARE_AND_SET`. Empty if it has none.
    Optional<String> name(String f) {
        if (operations.containsKey(f)) {
            return Optional.of(f);
        }
        String word = plain(f);
        return operations.keySet().stream()
                .filter(name -> plain(name).equals(word))
                .findFirst()
                .or(() ->
                        synonyms.entrySet().stream()
                                .filter(synonym -> plain(synonym.getKey()).equals(word))
                                .map(Map.Entry::getValue)
                                .findFirst());
    }

    /// The operations whose answer may be that there was nothing.
    Set<String> asking() {
        return operations.keySet().stream()
                .filter(f -> operations.get(f) == Denial.NOTHING)
                .collect(toSet());
    }

    /// A name in lower case, with only its letters and digits.
    public static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }
}
