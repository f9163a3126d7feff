package dev.ordeal.checker.history;

import static java.util.stream.Collectors.toSet;

import dev.ordeal.checker.answers.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What readers must know of the model that will judge a history.
///
/// @param operations by their names: what it means if one was denied
/// @param synonyms what people also call an operation, and its name in the model
/// @param replies by the names of operations: what they answer. The answers of others reach the model as they are
/// @param initial the values that the object began with: an answer that is one of them is no word and no code
/// @param wholeCalls whether the model [takes requests and responses as they are][dev.ordeal.checker.model.Model#takesWholeCalls]
public record Vocabulary(
        Map<String, Denial> operations,
        Map<String, String> synonyms,
        Map<String, Reply> replies,
        List<Object> initial,
        boolean wholeCalls) {
    /// Nothing is known of the model, so names are left as they are.
    public static final Vocabulary NONE = new Vocabulary(Map.of(), Map.of(), Map.of());

    public Vocabulary {
        operations = Map.copyOf(operations);
        synonyms = Map.copyOf(synonyms);
        replies = Map.copyOf(replies);
        initial = List.copyOf(initial);
    }

    public Vocabulary(
            Map<String, Denial> operations,
            Map<String, String> synonyms,
            Map<String, Reply> replies) {
        this(operations, synonyms, replies, List.of(), false);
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
        return Status.plain(name);
    }
}
