package dev.ordeal.descriptions.compose;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Fills in `$NAME`, `${NAME}`, and the forms with a default (`-`), an alternative (`+`) or an error (`?`). With a colon before these, an
/// empty variable counts as missing. `$$` is a dollar sign.
///
/// @param variables gives null for a missing one
record Interpolation(Function<String, @Nullable String> variables) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern BRACED =
            Pattern.compile("(?s)([A-Za-z_]\\w*)(?:(:?)([-+?])(.*))?");

    /// @throws IllegalArgumentException with a message for the user
    String fill(String text) {
        StringBuilder filled = new StringBuilder();
        int at = 0;
        for (int dollar; (dollar = text.indexOf('$', at)) >= 0; ) {
            filled.append(text, at, dollar);
            Matcher name = NAME.matcher(text).region(dollar + 1, text.length());
            if (name.lookingAt()) {
                filled.append(value(name.group()));
                at = name.end();
            } else if (text.startsWith("${", dollar)) {
                at = closingBrace(text, dollar) + 1;
                filled.append(value(text.substring(dollar + 2, at - 1)));
            } else {
                filled.append('$');
                at = dollar + (text.startsWith("$$", dollar) ? 2 : 1);
            }
        }
        return filled.append(text, at, text.length()).toString();
    }

    private static int closingBrace(String text, int from) {
        int depth = 0;
        for (int at = from; at < text.length(); at++) {
            if (text.charAt(at) == '{') {
                depth++;
            } else if (text.charAt(at) == '}' && --depth == 0) {
                return at;
            }
        }
        throw new IllegalArgumentException(
                "a ${ has no }: close it, or write $$ for a dollar sign");
    }

    private String value(String expression) {
        Matcher parts = BRACED.matcher(expression);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "${"
                            + expression
                            + "} is not a variable: write ${NAME} or ${NAME:-default}, or $$ for a dollar sign");
        }
        Optional<String> value =
                Optional.ofNullable(variables.apply(parts.group(1)))
                        .filter(text -> !text.isEmpty() || !":".equals(parts.group(2)));
        return switch (Objects.requireNonNullElse(parts.group(3), "")) {
            case "-" -> value.orElseGet(() -> fill(parts.group(4)));
            case "+" -> value.isPresent() ? fill(parts.group(4)) : "";
            case "?" ->
                    value.orElseThrow(() ->
                            new IllegalArgumentException(
                                    "set the variable %s: %s"
                                            .formatted(parts.group(1), parts.group(4))));
            default -> value.orElse("");
        };
    }
}
