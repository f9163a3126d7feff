package dev.ordeal.checker.linear;

import dev.ordeal.checker.history.PlainValues;
import dev.ordeal.checker.model.Absent;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Formats values so that two different ones do not look alike.
enum ValueText {
    /// For the values of a history and the states of built-in models.
    BRIEF(60),

    /// For the states of a user's model, which may differ from a value of the history only in a Java type.
    TYPED(200);

    private static final Pattern REPEATED = Pattern.compile("(.)\\1{9,}");

    /// Matches texts that look like a list, a map or a quoted text, or whose ends cannot be seen.
    private static final Pattern LOOKS_STRUCTURED = Pattern.compile("(?s)[\\[{\"\\s].*|.*\\s");

    /// Inside a list or a map, these would end an element.
    private static final Pattern SEPARATOR = Pattern.compile("[,=\\]}]");

    private final int maxLength;

    ValueText(int maxLength) {
        this.maxLength = maxLength;
    }

    /// Formats a value, and shortens a long one: first where a character is repeated, and then in the middle. A digest stands
    /// for what the middle had.
    String format(@Nullable Object value) {
        String whole = value instanceof String text ? quoteIfAmbiguous(text) : formatPart(value);
        String text =
                whole.length() > maxLength && this == BRIEF
                        ? REPEATED.matcher(whole)
                                .replaceAll(run -> "$1$1$1…(×" + (run.end() - run.start()) + ")")
                        : whole;
        if (text.length() <= maxLength) {
            return text;
        }
        return "%s … %s (#%s)"
                .formatted(
                        text.substring(0, maxLength / 2),
                        text.substring(text.length() - maxLength / 2),
                        HexFormat.of().toHexDigits(whole.hashCode()));
    }

    private String formatPart(@Nullable Object value) {
        return switch (value) {
            case null -> this == BRIEF ? Absent.ABSENT.toString() : "null";
            case String text ->
                    SEPARATOR.matcher(text).find() ? quote(text) : quoteIfAmbiguous(text);
            case List<?> list -> formatEach(list, "[", "]");
            case Map<?, ?> map -> formatEntries(map, "{", "}");
            default ->
                    this == BRIEF ? value.toString().replace("null", "absent") : formatTyped(value);
        };
    }

    /// A history has no other whole numbers than `Long`s, so that the `Integer` 1 equals none of its values.
    private String formatTyped(Object value) {
        String type = value.getClass().getSimpleName();
        return switch (value) {
            case Long number -> number.toString();
            case Boolean truth -> truth.toString();
            case Absent absent -> absent.toString();
            case Set<?> set -> formatEach(set, "Set[", "]");
            case Optional<?> optional -> formatEach(optional.stream().toList(), "Optional[", "]");
            case Record record ->
                    formatEntries(PlainValues.readComponents(record), type + "[", "]");
            default -> "%s (%s)".formatted(value, type);
        };
    }

    private String formatEach(Collection<?> elements, String open, String close) {
        return elements.stream()
                .map(this::formatPart)
                .collect(Collectors.joining(", ", open, close));
    }

    private String formatEntries(Map<?, ?> map, String open, String close) {
        return map.entrySet().stream()
                .map(entry -> formatPart(entry.getKey()) + "=" + formatPart(entry.getValue()))
                .collect(Collectors.joining(", ", open, close));
    }

    /// Adds quotes only if a text could be mistaken, for example for a number.
    private static String quoteIfAmbiguous(String text) {
        boolean isAmbiguous =
                text.isEmpty()
                        || List.of("true", "false", "null", Absent.ABSENT.toString()).contains(text)
                        || LOOKS_STRUCTURED.matcher(text).matches()
                        || ("0123456789+-.".indexOf(text.charAt(0)) >= 0 && isNumber(text));
        return isAmbiguous ? quote(text) : text;
    }

    private static String quote(String text) {
        return '"' + text + '"';
    }

    private static boolean isNumber(String text) {
        try {
            return new BigDecimal(text).signum() < 2;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
