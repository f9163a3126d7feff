package dev.ordeal.checker.reach;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The operations of a built-in workload on one key, in the order of their invocations. A transaction belongs to each of its keys.
/// All methods take a position in that order.
final class KeyCalls {
    /// Operations that return the state of their key, or a part of it.
    private static final Set<String> OBSERVING = Set.of("read", "watch", "dequeue", "generate");

    /// Changes that no condition can stop.
    private static final Set<String> UNCONDITIONAL =
            Set.of("write", "append", "add", "enqueue", "increment", "generate");

    private static final Set<String> OVERWRITING = Set.of("write", "cas", "delete");

    private final History history;
    private final CallTable table;
    private final int[] operations;

    /// For each transaction, the names of its steps on this key; empty if the operations are no transactions.
    private final List<List<String>> steps;

    /// Whether the key is one of the workload `watch`, whose writes are added to a list.
    private final boolean isWatched;

    private KeyCalls(
            History history,
            CallTable table,
            @Nullable Object key,
            int[] operations,
            List<List<String>> steps) {
        this.history = history;
        this.table = table;
        this.operations = operations;
        this.steps = steps;
        this.isWatched = String.valueOf(key).startsWith("watch");
    }

    /// Visits the keys of a history one at a time, so that only one of them is in memory.
    static void forEach(History history, CallTable table, Consumer<KeyCalls> visitor) {
        history.keyIds()
                .forEach(keyId -> {
                    int[] operations = history.operationsOnKey(keyId).toArray();
                    if (keyId == Values.NONE) {
                        forEachOfTransactions(history, table, operations, visitor);
                    } else {
                        Object key = history.key(operations[0]);
                        visitor.accept(new KeyCalls(history, table, key, operations, List.of()));
                    }
                });
    }

    private static void forEachOfTransactions(
            History history, CallTable table, int[] transactions, Consumer<KeyCalls> visitor) {
        Map<Object, Map<Integer, List<String>>> byKey = new LinkedHashMap<>();
        for (int transaction : transactions) {
            if (history.argument(transaction) instanceof List<?> forms) {
                for (Object form : forms) {
                    if (form instanceof List<?> step && step.size() == 3) {
                        byKey.computeIfAbsent(step.get(1), key -> new LinkedHashMap<>())
                                .computeIfAbsent(transaction, first -> new ArrayList<>(2))
                                .add(String.valueOf(step.getFirst()));
                    }
                }
            }
        }
        byKey.forEach((key, stepsByTransaction) ->
                visitor.accept(
                        new KeyCalls(
                                history,
                                table,
                                key,
                                stepsByTransaction.keySet().stream().mapToInt(i -> i).toArray(),
                                List.copyOf(stepsByTransaction.values()))));
    }

    int size() {
        return operations.length;
    }

    Call call(int place) {
        return table.call(operations[place]);
    }

    /// When its client had an answer or gave up.
    long completedNanos(int place) {
        return table.completedNanos(operations[place]);
    }

    /// Its index in the history.
    int operation(int place) {
        return operations[place];
    }

    String f(int place) {
        return table.shape(operations[place]).f();
    }

    Outcome outcome(int place) {
        return history.outcome(operations[place]);
    }

    boolean isOk(int place) {
        return outcome(place) == Outcome.OK;
    }

    /// Whether the system answered that the condition of the operation did not hold.
    boolean isRefused(int place) {
        return !isOk(place) && table.shape(operations[place]).isServed();
    }

    /// The names of a transaction's steps on this key, such as `r` and `w`; empty for other operations.
    List<String> steps(int place) {
        return steps.isEmpty() ? List.of() : steps.get(place);
    }

    /// Whether it returns the state that the key had before it.
    boolean observes(int place) {
        return steps.isEmpty() ? OBSERVING.contains(f(place)) : steps(place).getFirst().equals("r");
    }

    boolean changes(int place) {
        return steps.isEmpty()
                ? !f(place).equals("read") && !f(place).equals("watch")
                : steps(place).stream().anyMatch(step -> !step.equals("r"));
    }

    /// Whether it is a change that any node would apply to any state. The first declaration of a round is one, and so is a transfer
    /// of the smallest amount.
    boolean isUnconditional(int place) {
        return switch (f(place)) {
            case "txn" -> changes(place);
            case "declare" -> place == 0;
            case "transfer" ->
                    history.argument(operations[place]) instanceof Map<?, ?> order
                            && order.get("amount") instanceof Number amount
                            && amount.longValue() == 1;
            default -> UNCONDITIONAL.contains(f(place));
        };
    }

    /// Whether it may have replaced the state of the key, so that no later read shows an earlier change.
    boolean mayOverwrite(int place) {
        return outcome(place) != Outcome.FAILED
                && (steps.isEmpty()
                        ? OVERWRITING.contains(f(place)) && !isWatched
                        : steps(place).contains("w"));
    }
}
