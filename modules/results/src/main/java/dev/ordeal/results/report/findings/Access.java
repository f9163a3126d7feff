package dev.ordeal.results.report.findings;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A value that an operation reads or writes. Operations of models that are not known here have none.
///
/// @param isElement whether it is an element of a list, set or queue, and not all that the key holds
public record Access(@Nullable Object key, Object value, boolean isElement) {
    private static final Set<String> READS = Set.of("read", "get", "r");
    private static final Set<String> WRITES = Set.of("write", "put", "w", "declare");
    private static final Set<String> ADDS = Set.of("append", "add", "enqueue", "push");
    private static final Set<String> TAKES = Set.of("dequeue", "pop");

    /// Of a list that is read, so many of the last elements count. The others are old.
    private static final int LAST_ELEMENTS = 2;

    /// What an operation found, if it succeeded.
    static List<Access> reads(Operation operation) {
        List<Access> reads = new ArrayList<>();
        if (operation.outcome() != Outcome.OK) {
            return reads;
        }
        Object result = operation.result() instanceof Result.Value(Object seen) ? seen : null;
        if (operation.f().equals("txn")) {
            steps(result).forEach(step -> read(reads, step.get(0), step.get(1), step.get(2)));
        } else if (operation.f().equals("cas")) {
            add(reads, operation.key(), ofPair(operation, 0), false);
        } else {
            read(reads, operation.f(), operation.key(), result);
        }
        return reads;
    }

    /// What an operation writes, if it takes effect.
    public static List<Access> writes(Operation operation) {
        List<Access> writes = new ArrayList<>();
        if (operation.f().equals("txn")) {
            steps(operation.argument())
                    .forEach(step -> write(writes, step.get(0), step.get(1), step.get(2)));
        } else if (operation.f().equals("cas")) {
            add(writes, operation.key(), ofPair(operation, 1), false);
        } else {
            write(writes, operation.f(), operation.key(), operation.argument());
        }
        return writes;
    }

    /// The same, but for an operation that the user described, its unique value.
    public static List<Access> sent(Operation operation) {
        List<Access> writes = writes(operation);
        return writes.isEmpty() && operation.argument() instanceof String value
                ? List.of(new Access(operation.key(), value, false))
                : writes;
    }

    private static void read(
            List<Access> reads, @Nullable Object f, @Nullable Object key, @Nullable Object value) {
        String name = String.valueOf(f);
        if (TAKES.contains(name)) {
            add(reads, key, value, true);
        } else if (READS.contains(name)) {
            add(reads, key, value, false);
            if (value instanceof List<?> list) {
                list.subList(Math.max(0, list.size() - LAST_ELEMENTS), list.size())
                        .forEach(element -> add(reads, key, element, true));
            }
        }
    }

    private static void write(
            List<Access> writes, @Nullable Object f, @Nullable Object key, @Nullable Object value) {
        String name = String.valueOf(f);
        if (WRITES.contains(name) || ADDS.contains(name)) {
            add(writes, key, value, ADDS.contains(name));
        }
    }

    /// Nobody needs to write that a key is absent.
    private static void add(
            List<Access> accesses,
            @Nullable Object key,
            @Nullable Object value,
            boolean isElement) {
        if (value != null) {
            accesses.add(new Access(key, value, isElement));
        }
    }

    private static @Nullable Object ofPair(Operation cas, int place) {
        return cas.argument() instanceof List<?> pair && pair.size() == 2 ? pair.get(place) : null;
    }

    /// The steps of a transaction: a function, a key and a value each.
    private static List<List<?>> steps(@Nullable Object transaction) {
        List<List<?>> steps = new ArrayList<>();
        if (transaction instanceof List<?> list) {
            for (Object each : list) {
                if (each instanceof List<?> step && step.size() == 3) {
                    steps.add(step);
                }
            }
        }
        return steps;
    }
}
