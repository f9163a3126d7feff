package dev.ordeal.results.record;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.linear.Words;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Recognizes the keys and values of operations in messages and log lines.
public final class Mentions {
    /// From this length on, a value with a digit identifies its operation without the key, as a UUID does.
    private static final int ID_LENGTH = 8;

    private Mentions() {}

    /// Whether the text has the operation's key together with one of its values, or an id that it sent or got.
    public static boolean identifies(String text, Operation operation) {
        boolean hasKey = hasWord(text, operation.key());
        return values(operation).anyMatch(value -> (hasKey || isId(value)) && hasWord(text, value));
    }

    /// Whether the whole text is a value that the operation sent or got.
    public static boolean isValueOf(String text, Operation operation) {
        return values(operation).anyMatch(text::equals);
    }

    /// Whether an operation sent a value of some length that a reader got.
    public static boolean hasSentResultOf(Operation operation, Operation reader) {
        return scalars(operation.argument())
                .filter(value -> value.length() >= ID_LENGTH / 2)
                .anyMatch(value -> results(reader).anyMatch(value::equals));
    }

    private static Stream<String> values(Operation operation) {
        return Stream.concat(scalars(operation.argument()), results(operation));
    }

    private static Stream<String> results(Operation operation) {
        Object result =
                operation.result() instanceof Result.Value(Object value) && !(value instanceof List)
                        ? value
                        : null;
        return scalars(result);
    }

    private static boolean isId(String value) {
        return value.length() >= ID_LENGTH && value.chars().anyMatch(Character::isDigit);
    }

    private static Stream<String> scalars(@Nullable Object value) {
        return switch (value) {
            case null -> Stream.empty();
            case List<?> list -> list.stream().flatMap(Mentions::scalars);
            case Map<?, ?> map -> map.values().stream().flatMap(Mentions::scalars);
            default -> Stream.of(value.toString());
        };
    }

    /// Whether the text has this value, and not only as a part of a longer word.
    public static boolean hasWord(String text, @Nullable Object value) {
        return Words.contains(text, Objects.toString(value, ""));
    }
}
