package dev.ordeal.checker.history;

import java.util.regex.Pattern;

/// Some thousand first characters of a file, or all, without leading white space and comments, for recognizing its format.
public record Beginning(String text) {
    private static final Pattern BLANKS_AND_COMMENTS =
            Pattern.compile("^(?:\\p{javaWhitespace}++|;[^\\r\\n]*+)*+");

    static Beginning of(String head) {
        return new Beginning(BLANKS_AND_COMMENTS.matcher(head).replaceFirst(""));
    }

    /// The first line; empty when there is none.
    public String firstLine() {
        return text.lines().findFirst().orElse("");
    }

    /// Whether a regular expression matches the whole beginning; a dot matches every character.
    public boolean fits(String expression) {
        return text.matches("(?s)" + expression);
    }
}
