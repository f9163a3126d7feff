package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Result;
import dev.ordeal.checker.model.Absent;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Describes operations in words, for the sentences of the evidence.
public final class Descriptions {
    private static final int MAX_VALUE = 60;
    private static final Pattern REPEATED = Pattern.compile("(.)\\1{9,}");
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
    public static String stuck(History history, int i, @Nullable Object state, boolean fits) {
        String why =
                fits
                        ? " fits the state %s, but does not help: with it, the next response is still impossible"
                        : " cannot be next: the state is %s";
        return timed(history, i) + why.formatted(state(history, i, state));
    }

    /// A state of the object that operation `i` acts on.
    public static String state(History history, int i, @Nullable Object state) {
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

    private static String element(@Nullable Object value) {
        return switch (value) {
            case null -> Absent.ABSENT.toString();
            case String text -> quoted(text);
            case List<?> list ->
                    list.stream()
                            .map(Descriptions::element)
                            .collect(Collectors.joining(", ", "[", "]"));
            default -> value.toString();
        };
    }

    /// Formats a text, with quotes only if it could be mistaken, for example for a number.
    private static String quoted(String text) {
        boolean ambiguous =
                text.isEmpty()
                        || text.equals("true")
                        || text.equals("false")
                        || text.equals("null")
                        || text.equals(Absent.ABSENT.toString())
                        || ("0123456789+-.".indexOf(text.charAt(0)) >= 0 && isNumber(text));
        return ambiguous ? '"' + text + '"' : text;
    }

    private static boolean isNumber(String text) {
        try {
            return new BigDecimal(text).signum() < 2;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /// Formats a value, and shortens long ones: first where a character is repeated, which says nothing. Absent is "absent", and texts
    /// that look like numbers have quotes, also in lists.
    public static String value(@Nullable Object value) {
        String text =
                value == null || value instanceof String || value instanceof List
                        ? element(value)
                        : value.toString().replace("null", "absent");
        if (text.length() > MAX_VALUE) {
            text = REPEATED.matcher(text).replaceAll("$1$1$1…");
        }
        return text.length() <= MAX_VALUE
                ? text
                : text.substring(0, MAX_VALUE / 2)
                        + " … "
                        + text.substring(text.length() - MAX_VALUE / 2);
    }
}
