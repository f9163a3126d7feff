package dev.ordeal.results.script;

import dev.ordeal.checker.history.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// One word of a shell command. Text stays text in it, whatever its characters.
final class Word {
    private enum Quotes {
        NONE,
        SINGLE,
        DOUBLE
    }

    private final StringBuilder written = new StringBuilder();
    private Quotes open = Quotes.NONE;

    static String of(String text) {
        return new Word().text(text).toString();
    }

    Word text(String text) {
        if (open == Quotes.DOUBLE && text.matches("[-/:?&=.,+@%; ][-\\w/:?&=.,+@%; ]*")) {
            written.append(text);
        } else {
            text.codePoints().mapToObj(Character::toString).forEach(this::character);
        }
        return this;
    }

    /// A report shows no control characters, so the shell has to make them.
    private void character(String character) {
        if (character.equals("\n")) {
            expansion("${newline}");
        } else if (character.equals("'")) {
            use(Quotes.DOUBLE).append(character);
        } else if (Printable.line(character).equals(character)) {
            use(Quotes.SINGLE).append(character);
        } else {
            StringBuilder octal = new StringBuilder();
            for (byte unit : character.getBytes(StandardCharsets.UTF_8)) {
                octal.append(String.format(Locale.ROOT, "\\%03o", unit & 0xff));
            }
            expansion("$(printf '" + octal + "')");
        }
    }

    /// @param code of ours, such as `$BASE`
    Word expansion(String code) {
        use(Quotes.DOUBLE).append(code);
        return this;
    }

    private StringBuilder use(Quotes quotes) {
        if (open != quotes) {
            written.append(mark(open)).append(mark(quotes));
            open = quotes;
        }
        return written;
    }

    private static String mark(Quotes quotes) {
        return switch (quotes) {
            case NONE -> "";
            case SINGLE -> "'";
            case DOUBLE -> "\"";
        };
    }

    @Override
    public String toString() {
        return written.isEmpty() ? "''" : written + mark(open);
    }
}
