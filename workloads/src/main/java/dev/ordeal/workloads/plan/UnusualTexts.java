package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The keys and values of a plan that a plain load does not have. The shrinker replaces those that do not matter.
public final class UnusualTexts {
    private static final int PLAIN_LENGTH = 20;

    private UnusualTexts() {}

    public static List<String> in(RunPlan plan) {
        return operations(plan)
                .flatMap(operation -> Stream.of(operation.key(), operation.argument()))
                .<String>mapMulti((value, unusual) -> {
                    if (value instanceof String text && !isPlain(text)) {
                        unusual.accept(text);
                    }
                })
                .distinct()
                .toList();
    }

    /// Whether the text is short and has only visible characters of ASCII.
    public static boolean isPlain(String text) {
        return !text.isEmpty()
                && text.length() <= PLAIN_LENGTH
                && text.chars().allMatch(letter -> letter > ' ' && letter <= '~');
    }

    /// The same plan with a plain text instead of each unusual one, except these.
    public static RunPlan keeping(Collection<String> kept, RunPlan plan) {
        Map<String, String> plain = new HashMap<>();
        for (String text : in(plan)) {
            plain.put(text, kept.contains(text) ? text : "t" + plain.size());
        }
        UnaryOperator<Operation> replace = operation -> replaced(operation, plain);
        List<Operation> demands = plan.demands().stream().map(replace).toList();
        return new RunPlan(
                ArrivalList.of(
                        plan.arrivals().stream().map(it -> it.with(replace.apply(it.operation())))),
                plan.strikes(),
                demands.equals(plan.demands()) ? plan.demands() : demands,
                plan.finalReads().stream().map(replace).toList(),
                plan.episodes());
    }

    private static Operation replaced(Operation operation, Map<String, String> plain) {
        String key = operation.key();
        Object argument = operation.argument();
        return new Operation(
                operation.f(),
                key == null ? null : plain.getOrDefault(key, key),
                argument instanceof String text ? plain.getOrDefault(text, text) : argument);
    }

    private static Stream<Operation> operations(RunPlan plan) {
        return Stream.concat(
                plan.arrivals().stream().map(Arrival::operation),
                Stream.concat(plan.demands().stream(), plan.finalReads().stream()));
    }
}
