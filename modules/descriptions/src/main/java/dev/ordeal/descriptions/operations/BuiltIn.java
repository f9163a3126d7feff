package dev.ordeal.descriptions.operations;

import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.ClusterException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What the built-in workloads need of described operations.
public final class BuiltIn {
    /// Those that are refused if their condition is not met.
    public static final Set<String> CONDITIONAL =
            Set.of("cas", "declare", "transfer", "acquire", "release");

    /// Those whose answer may be that there is no value.
    public static final Set<String> MAY_FIND_NOTHING = Set.of("read", "dequeue");

    private BuiltIn() {}

    /// The operations of a workload; empty for one of another jar.
    public static List<String> operations(String workload) {
        return switch (workload) {
            case "register" -> List.of("read", "write", "cas");
            case "kv" -> List.of("read", "write", "cas", "delete", "increment", "append");
            case "append" -> List.of("read", "append");
            case "sus" -> List.of("read", "declare");
            case "set" -> List.of("read", "add");
            case "queue" -> List.of("enqueue", "dequeue");
            case "lock" -> List.of("acquire", "release");
            case "ids" -> List.of("generate");
            case "counter" -> List.of("read", "increment");
            case "bank" -> List.of("read", "write", "transfer");
            case "watch" -> List.of("write", "watch");
            case "list-append", "rw-register" -> List.of("txn");
            default -> List.of();
        };
    }

    /// The variables of an operation beside `key` and `value`.
    public static List<String> variables(String operation, Set<String> workloads) {
        return switch (operation) {
            case "cas" -> List.of(Variables.EXPECTED, Variables.VERSION);
            case "transfer" -> List.of("from", "to", "amount");
            case "write" -> workloads.contains("bank") ? List.of("a", "b", "c", "d") : List.of();
            default -> List.of();
        };
    }

    /// What the rows of an operation mean, unless the description says otherwise.
    public static SqlCall.Shape shape(String operation, Set<String> workloads) {
        if (operation.equals("read") && workloads.contains("bank")) {
            return SqlCall.Shape.MAP;
        }
        boolean hasElements = workloads.contains("set") || workloads.contains("append");
        return operation.equals("watch") || (operation.equals("read") && hasElements)
                ? SqlCall.Shape.LIST
                : SqlCall.Shape.VALUE;
    }

    /// An answer as the checks expect it: a change shows nothing, counters and balances are numbers, and all other values are the texts that were written.
    ///
    /// @param hasResult whether the description says where the answer has its result
    static Completion answer(Operation operation, Completion completion, boolean hasResult) {
        if (!(completion instanceof Completion.Ok ok)) {
            return completion;
        }
        boolean isToken = operation.f().equals("acquire") && hasResult;
        if (!isToken
                && !List.of("read", "dequeue", "generate", "watch", "txn")
                        .contains(operation.f())) {
            return Completion.done();
        }
        if (!(ok.seen() instanceof Result.Value(var value))) {
            return new Completion.Unknown(
                    "the answer is empty: if that means no value, list its status under absent");
        }
        boolean areNumbers =
                isToken || String.valueOf(operation.key()).matches("(counter|bank)\\d+");
        return Completion.saw(converted(value, areNumbers, operation));
    }

    private static @Nullable Object converted(
            @Nullable Object value, boolean areNumbers, Operation operation) {
        if (value == null) {
            return null;
        }
        if (value instanceof List<?> list && !areNumbers) {
            return list.stream()
                    .<@Nullable Object>map(element -> converted(element, false, operation))
                    .toList();
        }
        if (value instanceof Map<?, ?> map
                && String.valueOf(operation.key()).startsWith("bank")
                && map.values().stream().noneMatch(Map.class::isInstance)) {
            Map<Object, @Nullable Object> balances = new LinkedHashMap<>();
            map.forEach((account, balance) ->
                    balances.put(account, converted(balance, true, operation)));
            return balances;
        }
        String text = Variables.text(value);
        if (value instanceof Map || (areNumbers && !text.matches("-?\\d{1,18}(\\.0+)?"))) {
            throw new ClusterException(
                    "%s was answered with %.200s, which is no %s: say where the answer has it, such as  result: /value"
                            .formatted(
                                    operation.f(),
                                    text,
                                    areNumbers ? "whole number" : "single value"));
        }
        return areNumbers ? (Object) new BigDecimal(text).longValue() : text;
    }
}
