package dev.ordeal.benchmarks.checker;

import dev.ordeal.benchmarks.checker.Requests.Request;
import dev.ordeal.checker.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// Draws transactions of one to four steps. A few keys are in use at a time, and new ones replace them steadily.
final class TransactionRequests {
    private static final int MAX_STEPS = 4;
    private static final int TRANSACTIONS_PER_KEY = 25;

    /// Runs each transaction at once. Its state has the values that were written to each key.
    static final Model<Object> SERVER =
            Model.<Object>of(
                            "transactions",
                            Map.of(),
                            (state, call) -> {
                                Map<Object, List<?>> written = copy(state);
                                ((List<?>) call.argument())
                                        .forEach(step -> apply((List<?>) step, written));
                                return Optional.of(written);
                            })
                    .acrossKeys();

    private TransactionRequests() {}

    static Request draw(Shape shape, SplittableRandom random, long number) {
        boolean hasLists = shape.subject().model().equals("list-append");
        List<List<@Nullable Object>> steps = new ArrayList<>();
        for (int s = random.nextInt(MAX_STEPS); s >= 0; s--) {
            long key = number / TRANSACTIONS_PER_KEY + random.nextInt(shape.load().keys());
            steps.add(
                    random.nextBoolean()
                            ? Arrays.asList("r", key, null)
                            : Arrays.asList(
                                    hasLists ? "append" : "w", key, number * MAX_STEPS + s));
        }
        boolean onlyReads = steps.stream().allMatch(step -> "r".equals(step.getFirst()));
        return new Request(
                "txn", null, steps, state -> complete(steps, copy(state), hasLists), onlyReads);
    }

    /// Fills in what the steps read.
    private static List<List<?>> complete(
            List<List<@Nullable Object>> steps, Map<Object, List<?>> written, boolean hasLists) {
        List<List<?>> completed = new ArrayList<>();
        for (List<?> step : steps) {
            apply(step, written);
            List<?> values = written.getOrDefault(step.get(1), List.of());
            Object last = values.isEmpty() ? null : values.getLast();
            completed.add(
                    "r".equals(step.getFirst())
                            ? Arrays.asList("r", step.get(1), hasLists ? values : last)
                            : step);
        }
        return completed;
    }

    private static void apply(List<?> step, Map<Object, List<?>> written) {
        if (!"r".equals(step.getFirst())) {
            List<Object> values = new ArrayList<>(written.getOrDefault(step.get(1), List.of()));
            values.add(step.get(2));
            written.put(step.get(1), values);
        }
    }

    private static Map<Object, List<?>> copy(Object state) {
        Map<Object, List<?>> copy = new HashMap<>();
        ((Map<?, ?>) state).forEach((key, values) -> copy.put(key, (List<?>) values));
        return copy;
    }
}
