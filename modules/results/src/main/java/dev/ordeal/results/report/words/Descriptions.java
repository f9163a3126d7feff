package dev.ordeal.results.report.words;

import static java.util.stream.Collectors.joining;

import dev.ordeal.applicationchecks.serial.SerialCheck;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.history.Result;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Formats times, values and operations, in the same way in every report.
public final class Descriptions {
    /// Longer values are shortened, because the history has them.
    private static final int MAX_VALUE = 80;

    private static final Pattern PADDING = Pattern.compile("(.)\\1{9,}+");

    private static final Pattern MARKUP =
            Pattern.compile("(?is)\\s*<(!doctype|html|head|body|h1)\\b.*");

    private Descriptions() {}

    public static String at(long nanos) {
        return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
    }

    public static String span(long nanos) {
        return span((double) nanos);
    }

    public static String span(double nanos) {
        if (nanos >= 600e9) {
            return (long) (nanos / 60e9) + " min " + Math.round(nanos % 60e9 / 1e9) + " s";
        }
        String unit = nanos >= 1e9 ? "s" : nanos >= 1e6 ? "ms" : nanos >= 1e3 ? "µs" : "ns";
        double value = nanos / (nanos >= 1e9 ? 1e9 : nanos >= 1e6 ? 1e6 : nanos >= 1e3 ? 1e3 : 1);
        int digits = value >= 100 || unit.equals("ns") ? 0 : value >= 10 ? 1 : 2;
        return String.format(Locale.ROOT, "%." + digits + "f %s", value, unit);
    }

    /// Formats a duration that a user chose: whole seconds have no decimals.
    public static String chosen(long nanos) {
        long seconds = nanos / 1_000_000_000;
        return nanos % 1_000_000_000 == 0 && seconds < 600 ? seconds + " s" : span(nanos);
    }

    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /// Formats a value as a client knows it; null is *absent*.
    public static String value(@Nullable Object value) {
        String text =
                switch (value) {
                    case null -> "absent";
                    case List<?> list -> list(list);
                    case Map<?, ?> map ->
                            map.entrySet().stream()
                                    .map(e -> value(e.getKey()) + ": " + value(e.getValue()))
                                    .collect(joining(", ", "{", "}"));
                    default -> Printable.line(value.toString());
                };
        return cut(
                text.length() > MAX_VALUE ? PADDING.matcher(text).replaceAll("$1$1$1…") : text,
                MAX_VALUE);
    }

    private static String list(List<?> list) {
        // In a growing list, the end shows what went wrong.
        int shown = Math.min(list.size(), 6);
        int left = list.size() - shown;
        return list.subList(left, list.size()).stream()
                .map(Descriptions::value)
                .collect(joining(", ", left == 0 ? "[" : "[" + count(left) + " more, ", "]"));
    }

    /// The beginning of a text that is longer than `most` characters.
    public static String cut(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(most - 1)) ? most - 1 : most;
        return text.substring(0, end) + "…";
    }

    /// Quotes recorded text in one of our sentences. Pages show what is between backticks as code.
    public static String code(String text) {
        return "`" + text.replace('`', '\'') + "`";
    }

    /// Describes an operation with its result: `write k1 = v7`, `read k1 → v7`, `cas k1: v7 → v9`, or the steps of a transaction.
    public static String what(Operation operation) {
        return Transaction.of(operation)
                .map(Transaction::describe)
                .orElseGet(() -> describeCall(operation));
    }

    private static String describeCall(Operation operation) {
        StringBuilder text = new StringBuilder(operation.f());
        if (operation.argument() instanceof Map<?, ?> fields
                && fields.containsKey(SerialCheck.ONLY_STEP)) {
            text.append('#').append(fields.get(SerialCheck.ONLY_STEP));
        }
        if (operation.key() != null) {
            text.append(' ').append(value(operation.key()));
        }
        text.append(argument(operation));
        if (operation.outcome() == Outcome.OK
                && operation.result() instanceof Result.Value(Object result)
                && !(result != null && result.equals(operation.argument()))) {
            text.append(" → ").append(value(result));
        }
        return text.toString();
    }

    /// `#7 (write k1 = v7)`
    public static String named(Operation operation) {
        return "#" + operation.index() + " (" + what(operation) + ")";
    }

    /// The serial check tells its clients in the argument how to send a request.
    private static @Nullable Object withoutMarks(@Nullable Object argument) {
        if (!(argument instanceof Map<?, ?> fields)) {
            return argument;
        }
        Map<Object, Object> own = new LinkedHashMap<>(fields);
        List.of(
                        SerialCheck.ONLY_STEP,
                        SerialCheck.FLOW,
                        SerialCheck.AS_USER,
                        SerialCheck.AS_PAST,
                        SerialCheck.AS_REQUEST)
                .forEach(own::remove);
        return own.isEmpty() && !fields.isEmpty() ? null : own;
    }

    private static String argument(Operation operation) {
        Object argument = withoutMarks(operation.argument());
        return switch (operation.f()) {
            case "cas" ->
                    argument instanceof List<?> pair && pair.size() == 2
                            ? ": " + value(pair.get(0)) + " → " + value(pair.get(1))
                            : argument == null ? "" : ": " + value(argument);
            case "write", "put" -> " = " + value(argument);
            case "append", "add", "enqueue" -> " + " + value(argument);
            default -> argument == null ? "" : " " + value(argument);
        };
    }

    public static String outcome(Operation operation) {
        String error = operation.error();
        String outcome = operation.outcome().name().toLowerCase(Locale.ROOT);
        return error == null
                ? outcome
                : outcome + ": " + cut(Printable.line(firstLine(error)), MAX_VALUE);
    }

    /// The error of a test command goes on with its output, and that of a web server with its error page.
    public static String firstLine(String error) {
        return error.startsWith("exit code ")
                ? error.lines().findFirst().orElseThrow()
                : withoutMarkup(error);
    }

    /// Removes the error page from an HTTP error, because it says nothing that the status does not.
    public static String withoutMarkup(String error) {
        return error.startsWith("HTTP ") ? MARKUP.matcher(error).replaceFirst("") : error;
    }
}
