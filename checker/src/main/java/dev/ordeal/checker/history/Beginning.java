package dev.ordeal.checker.history;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// Some thousand first characters of a file, or all, without leading white space and comments, for recognizing its format.
public record Beginning(String text) {
    private static final Pattern BLANKS_AND_COMMENTS =
            Pattern.compile("^(?:\\p{javaWhitespace}++|;[^\\r\\n]*+)*+");

    /// The formats ask the same few questions about every file.
    private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

    static Beginning of(String head) {
        return new Beginning(BLANKS_AND_COMMENTS.matcher(head).replaceFirst(""));
    }

    /// The first line; empty when there is none.
    public String firstLine() {
        return text.lines().findFirst().orElse("");
    }

    /// Whether a regular expression matches the whole beginning; a dot matches every character.
    public boolean fits(String expression) {
        return COMPILED.computeIfAbsent(
                        expression, first -> Pattern.compile(expression, Pattern.DOTALL))
                .matcher(text)
                .matches();
    }
}
