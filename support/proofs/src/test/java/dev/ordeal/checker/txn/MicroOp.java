package dev.ordeal.checker.txn;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One step of a transaction.
sealed interface MicroOp {
    /// The key that it acts on.
    Object key();

    /// Appends `element` to the list at `key`. The elements of a key are unique.
    record Append(Object key, Object element) implements MicroOp {}

    /// Writes `value` to the register at `key`. The values of a key are unique.
    record Write(Object key, Object value) implements MicroOp {}

    /// Read the list at `key`.
    record ReadList(Object key, List<?> elements) implements MicroOp {}

    /// Read the register at `key`; null: it was absent.
    record ReadValue(Object key, @Nullable Object value) implements MicroOp {}

    /// Tried to read `key`, with an unknown result.
    record Unseen(Object key) implements MicroOp {}

    /// The step in Jepsen's form.
    default List<@Nullable Object> form() {
        return switch (this) {
            case Append(var key, var element) -> Arrays.asList("append", key, element);
            case Write(var key, var value) -> Arrays.asList("w", key, value);
            case ReadList(var key, var elements) -> Arrays.asList("r", key, elements);
            case ReadValue(var key, var value) -> Arrays.asList("r", key, value);
            case Unseen(var key) -> Arrays.asList("r", key, null);
        };
    }

    /// One micro-operation in Jepsen's form: `["append","x",1]`, `["w","x",1]`, `["r","x",[1,2]]`.
    ///
    /// @param seen whether the value of a read is its result (an invocation has null)
    /// @throws IllegalArgumentException with the problem
    static MicroOp parse(@Nullable Object form, boolean seen) {
        if (!(form instanceof List<?> parts)
                || parts.size() < 2
                || parts.size() > 3
                || parts.get(1) == null) {
            throw wrong(form);
        }
        Object key = parts.get(1);
        Object value = parts.size() == 3 ? parts.get(2) : null;
        return switch (String.valueOf(parts.get(0))) {
            case "append" -> new Append(key, written(value, form));
            case "w", "write" -> new Write(key, written(value, form));
            case "r", "read" ->
                    !seen
                            ? new Unseen(key)
                            : value instanceof List<?> elements
                                    ? new ReadList(key, elements)
                                    : new ReadValue(key, value);
            default -> throw wrong(form);
        };
    }

    private static Object written(@Nullable Object value, Object form) {
        if (value == null) {
            throw wrong(form);
        }
        return value;
    }

    private static IllegalArgumentException wrong(@Nullable Object form) {
        return new IllegalArgumentException(
                "micro-operation %s is none of [\"append\",key,element], [\"w\",key,value], [\"r\",key,seen]"
                        .formatted(form));
    }
}
