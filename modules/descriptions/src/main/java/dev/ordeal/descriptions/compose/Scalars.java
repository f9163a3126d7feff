package dev.ordeal.descriptions.compose;

import dev.ordeal.checker.history.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How Compose reads command lines, durations and unquoted values. An `IllegalArgumentException` has a message for the user.
final class Scalars {
    /// Of a command line: blanks, a quoted text, a substitution, or one character.
    private static final Pattern PART =
            Pattern.compile(
                    "(?s)(?<blank>\\s+)|'(?<single>[^']*)'|\"(?<double>(?:[^\"\\\\]++|\\\\.)*+)\"|\\$\\([^)]*\\)|`[^`]*`|\\\\?.");

    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(.)");

    private Scalars() {}

    /// Splits a command line as a shell would, without any expansion. Compose drops all from the first operator on, such as `&&` or `2>`.
    static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        boolean isInWord = false;
        Matcher part = PART.matcher(line);
        while (part.find()) {
            if (part.group().matches("['\"]")) {
                throw new IllegalArgumentException("a quote is not closed");
            }
            if (part.group().matches("[;&|<>]")) {
                if (isInWord && part.group().equals(">") && words.getLast().matches("\\d+")) {
                    words.removeLast();
                }
                break;
            }
            if (!isInWord && part.group().equals("#")) {
                part.region((line + "\n").indexOf('\n', part.end()), line.length());
            } else if (part.group("blank") == null) {
                words.add((isInWord ? words.removeLast() : "") + unquoted(part));
                isInWord = true;
            } else {
                isInWord = false;
            }
        }
        return words;
    }

    private static String unquoted(Matcher part) {
        if (part.group("single") != null) {
            return part.group("single");
        }
        return ESCAPE.matcher(Objects.requireNonNullElse(part.group("double"), part.group()))
                .replaceAll(escape ->
                        switch (escape.group(1)) {
                            case "n" -> "\n";
                            case "t" -> "\t";
                            default -> "$1";
                        });
    }

    /// In Go's notation: `1m30s`.
    static Duration duration(String text) {
        if (text.isEmpty() || text.equals("0")) {
            return Duration.ZERO;
        }
        return DurationText.parse(text)
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "this must be a duration such as 500ms, 10s or 1m30s"));
    }

    /// What a container gets for an unquoted value: Compose parses booleans and numbers, and prints them again. `True` becomes `true`,
    /// `1.10` becomes `1.1`, and `010` becomes `8`.
    static String canonical(String plain) {
        if (plain.matches("True|TRUE|False|FALSE")) {
            return plain.toLowerCase(Locale.ROOT);
        }
        String digits = plain.matches("[-+]?\\d.*") ? plain.replace("_", "") : plain;
        if (digits.matches("[-+]?(0[0-7]{1,18}|0x\\p{XDigit}{1,15}|[1-9]\\d{0,17})")) {
            return Long.decode(digits).toString();
        }
        return digits.matches("[-+]?\\d{0,6}\\.\\d{1,4}")
                ? new BigDecimal(digits).stripTrailingZeros().toPlainString()
                : plain;
    }
}
