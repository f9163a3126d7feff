package dev.ordeal.results.report.words;

import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An operation that reads and writes several keys, with the results of its reads if it has committed.
public record Transaction(List<Step> steps) {
    private static final int MAX_STEPS = 20;

    private static final Map<String, Verb> VERBS =
            Map.of(
                    "r",
                    Verb.READ,
                    "read",
                    Verb.READ,
                    "w",
                    Verb.WRITE,
                    "write",
                    Verb.WRITE,
                    "append",
                    Verb.APPEND);

    public enum Verb {
        /// A read whose result is unknown. Its request has only a placeholder for it.
        UNANSWERED_READ,
        READ,
        WRITE,
        APPEND
    }

    public record Step(Verb verb, @Nullable Object key, @Nullable Object value) {
        String describe() {
            String place = "key " + Descriptions.value(key);
            return switch (verb) {
                case UNANSWERED_READ -> "read " + place;
                case READ -> "read " + place + " → " + Descriptions.value(value);
                case WRITE -> "write " + Descriptions.value(value) + " to " + place;
                case APPEND -> "append " + Descriptions.value(value) + " to " + place;
            };
        }
    }

    /// Empty unless the argument of the operation is a list of steps such as `["r", key, value]`.
    public static Optional<Transaction> of(Operation operation) {
        Optional<Transaction> requested = parse(operation.argument());
        if (requested.isEmpty()) {
            return requested;
        }
        if (operation.outcome() == Outcome.OK
                && operation.result() instanceof Result.Value(Object result)
                && result != null) {
            return parse(result);
        }
        return requested.map(Transaction::withoutPlaceholders);
    }

    private static Optional<Transaction> parse(@Nullable Object value) {
        if (!(value instanceof List<?> list) || list.isEmpty()) {
            return Optional.empty();
        }
        List<Step> steps = new ArrayList<>();
        for (Object element : list) {
            if (!(element instanceof List<?> parts) || parts.size() != 3) {
                return Optional.empty();
            }
            Verb verb = VERBS.get(String.valueOf(parts.get(0)));
            if (verb == null) {
                return Optional.empty();
            }
            steps.add(new Step(verb, parts.get(1), parts.get(2)));
        }
        return Optional.of(new Transaction(steps));
    }

    private Transaction withoutPlaceholders() {
        return new Transaction(
                steps.stream()
                        .map(step ->
                                step.verb == Verb.READ && step.value == null
                                        ? new Step(Verb.UNANSWERED_READ, step.key, null)
                                        : step)
                        .toList());
    }

    /// Lists the keys that it touches, as the report shows them.
    public List<String> listKeys() {
        return steps.stream().map(step -> Descriptions.value(step.key)).distinct().toList();
    }

    /// Returns a text such as `read key x → [1, 2]; append 3 to key y`.
    String describe() {
        String shown =
                steps.stream()
                        .limit(MAX_STEPS)
                        .map(Step::describe)
                        .collect(Collectors.joining("; "));
        return steps.size() > MAX_STEPS
                ? shown + "; and " + (steps.size() - MAX_STEPS) + " more"
                : shown;
    }
}
