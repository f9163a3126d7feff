package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The keys and values of a plan that a plain load does not have. The shrinker replaces those that do not matter.
public final class UnusualTexts {
    private static final int PLAIN_LENGTH = 20;

    private UnusualTexts() {}

    public static List<String> in(RunPlan plan) {
        Set<String> texts = new LinkedHashSet<>();
        for (Operation operation : operations(plan)) {
            for (Object text : Arrays.asList(operation.key(), operation.argument())) {
                if (text instanceof String it && !isPlain(it)) {
                    texts.add(it);
                }
            }
        }
        return List.copyOf(texts);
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
                plan.arrivals().stream().map(it -> it.with(replace.apply(it.operation()))).toList(),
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

    private static List<Operation> operations(RunPlan plan) {
        List<Operation> operations = new ArrayList<>();
        plan.arrivals().forEach(arrival -> operations.add(arrival.operation()));
        operations.addAll(plan.demands());
        operations.addAll(plan.finalReads());
        return operations;
    }
}
