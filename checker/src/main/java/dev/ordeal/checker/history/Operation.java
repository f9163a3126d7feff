package dev.ordeal.checker.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// One operation of a client: a view of a [History]. Values are `null` (absent), `Boolean`, numbers, `String`, `List` or `Map` of these.
///
/// @param index the number of the operation in its history, in the order of invocations, from 0
/// @param process the logical, single-threaded client; a process has one open operation at a time
/// @param key of its object, or null if the history has only one
/// @param argument the value of a write, `[expected, new]` of a compare-and-set, the element of an append; null if absent or none
/// @param invokedNanos time of the invocation since the start of the run
/// @param returnedNanos the time of the return; [#NEVER] if the operation may still take effect
/// @param error why it failed or is unknown, from the client
/// @param command the name under which nodes commit it
public record Operation(
        int index,
        String process,
        String f,
        @Nullable Object key,
        @Nullable Object argument,
        Result result,
        Outcome outcome,
        long invokedNanos,
        long returnedNanos,
        @Nullable String error,
        @Nullable String node,
        @Nullable String command) {
    /// The return time of an operation that may still take effect.
    public static final long NEVER = Long.MAX_VALUE;

    /// Begins the `f` of the reads of a declared check. No described operation can have such a name.
    public static final String OF_CHECK = "check:";

    /// The error of a transfer that a bank has refused.
    public static final String NOT_ENOUGH_MONEY = "not enough money";

    /// Whether the system refused it because a condition was not met, as when a compare-and-set finds another value.
    public boolean hasMismatch() {
        return "mismatch".equals(error);
    }

    /// Whether it returned a value, as opposed to nothing or "absent".
    public boolean hasValue() {
        return result instanceof Result.Value(var value) && value != null;
    }

    /// Whether an operation changes nothing: a read, or a transaction that only reads.
    public static boolean reads(String f, @Nullable Object argument) {
        return switch (f) {
            case "read", "get" -> true;
            case "txn" ->
                    argument instanceof List<?> steps && steps.stream().allMatch(Operation::isRead);
            default -> false;
        };
    }

    private static boolean isRead(Object step) {
        return step instanceof List<?> parts
                && !parts.isEmpty()
                && ("r".equals(parts.getFirst()) || "read".equals(parts.getFirst()));
    }
}
