package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Model;
import dev.ordeal.checker.model.Models;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Describes operations in words, for the sentences of the evidence.
public final class Descriptions {
    private static final int MAX_NAMED = 8;

    private Descriptions() {}

    /// "a, b, and 3 more".
    public static String firstOf(List<String> items, int most, String separator) {
        int more = items.size() - most;
        return items.stream().limit(most).collect(Collectors.joining(separator))
                + (more > 0 ? separator + "and " + more + " more" : "");
    }

    /// "process 4's read of k1=3 at n1", for sentences whose operations are listed with their times.
    public static String operation(History history, int i) {
        Operation operation = history.operation(i);
        return "process %s's %s%s"
                .formatted(
                        operation.process(),
                        deed(operation),
                        operation.node() == null ? "" : " at " + operation.node());
    }

    /// "process 4's read of k1=3 at n1 (12.410 s)", with the time of the call, for sentences that stand alone.
    public static String timed(History history, int i) {
        return "%s (%s)".formatted(operation(history, i), time(history, history.invokedNanos(i)));
    }

    /// The sentence for a core without a more specific one.
    static String core(History history, int[] core, String level) {
        String operations =
                Arrays.stream(core)
                        .limit(MAX_NAMED)
                        .mapToObj(i -> operation(history, i))
                        .collect(Collectors.joining("; "));
        return (core.length == 1
                        ? "nothing that anyone did explains "
                        : "these " + core.length + " operations are not " + level + ": ")
                + operations
                + (core.length > MAX_NAMED ? "; …" : "");
    }

    /// Why an open operation does not extend an order.
    ///
    /// @param fits whether the model would accept it in this state
    public static String stuck(
            History history, int i, Model<?> model, @Nullable Object state, boolean fits) {
        String why =
                fits
                        ? " fits the state %s, but does not help: with it, the next response is still impossible"
                        : " cannot be next: the state is %s";
        return timed(history, i) + why.formatted(state(history, i, model, state));
    }

    /// A state of the object that operation `i` acts on.
    public static String state(History history, int i, Model<?> model, @Nullable Object state) {
        if (!Models.isBuiltIn(model)) {
            return ValueText.TYPED.format(state);
        }
        boolean lock = history.f(i).equals("acquire") || history.f(i).equals("release");
        return lock && state instanceof Boolean held ? (held ? "held" : "free") : value(state);
    }

    private static String deed(Operation operation) {
        String object = operation.key() == null ? "" : value(operation.key()) + "=";
        boolean observed = operation.outcome() == Outcome.FAILED;
        return switch (operation.f()) {
            case "read", "get" ->
                    "%s of %s%s"
                            .formatted(
                                    operation.f(),
                                    object,
                                    operation.result() instanceof Result.Value(Object seen)
                                            ? value(seen)
                                            : "?");
            case "cas" -> {
                String pair =
                        operation.argument() instanceof List<?> list && list.size() == 2
                                ? value(list.get(0)) + "→" + value(list.get(1))
                                : value(operation.argument());
                yield (observed ? "refused cas of " : "cas of ") + object + pair;
            }
            default -> {
                String answer =
                        operation.result() instanceof Result.Value(Object seen)
                                        && !Objects.equals(seen, operation.argument())
                                ? " answered " + value(seen)
                                : "";
                yield operation.f() + argument(operation, object) + answer;
            }
        };
    }

    private static String argument(Operation operation, String object) {
        if (operation.argument() == null && !operation.f().equals("write")) {
            return operation.key() == null ? "" : " of " + value(operation.key());
        }
        return " of " + object + value(operation.argument());
    }

    /// "12.410 s", "170 ns" where seconds would be all zeros, or "event 17" in a history without times.
    public static String time(History history, long nanos) {
        if (!history.timed()) {
            return "event " + nanos;
        }
        return nanos > 0 && history.endNanos() < 1_000_000
                ? length(nanos)
                : String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }

    /// "380 ms", "1.36 s", "170 ns", or "3 events".
    public static String span(History history, long nanos) {
        return history.timed() ? length(nanos) : nanos + (nanos == 1 ? " event" : " events");
    }

    /// Formats a number with three digits and a suitable unit.
    public static String length(long nanos) {
        if (nanos >= 600_000_000_000L) {
            return nanos / 60_000_000_000L + " min";
        }
        String unit = nanos >= 1e9 ? "s" : nanos >= 1e6 ? "ms" : nanos >= 1e3 ? "µs" : "ns";
        double value = nanos / (nanos >= 1e9 ? 1e9 : nanos >= 1e6 ? 1e6 : nanos >= 1e3 ? 1e3 : 1);
        return new BigDecimal(value)
                        .round(new MathContext(3, RoundingMode.HALF_UP))
                        .stripTrailingZeros()
                        .toPlainString()
                + " "
                + unit;
    }

    /// Formats a value, and shortens a long one. Absent is "absent", and texts that look like something else have quotes.
    public static String value(@Nullable Object value) {
        return ValueText.BRIEF.format(value);
    }
}
