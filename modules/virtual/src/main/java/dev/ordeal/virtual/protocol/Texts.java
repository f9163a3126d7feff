package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Turns values into bounded text.
final class Texts {
    static final int MAX_NAME = 80;
    static final int MAX_VALUE = 1_200;
    static final int MAX_TEXT = 3_000;

    private static final Pattern WORD = Pattern.compile("[^/:.{}]+");
    private static final Pattern CONSTANT = Pattern.compile("v[0-9]|[A-Za-z_-]{1,24}");
    private static final Pattern NUMBER =
            Pattern.compile(
                    "(?<!\\p{Alnum})(?!v\\d(?!\\p{Alnum}))(\\p{Alpha}*+\\d\\p{Alnum}*+|[a-f]{4,}+(?=-\\p{XDigit}{4}))");

    private Texts() {}

    /// UTF-8, with a dot for each byte that is not text.
    static String of(ByteBuffer value) {
        char[] text = new String(Input.bytes(Input.field(value, MAX_VALUE)), UTF_8).toCharArray();
        for (int i = 0; i < text.length; i++) {
            if (text[i] < ' ' || text[i] == '\ufffd') {
                text[i] = Character.isWhitespace(text[i]) ? ' ' : '.';
            }
        }
        return new String(text) + (value.hasRemaining() ? "…" : "");
    }

    /// A path or key with `#` for each part that looks like an id.
    static String withoutIds(String name) {
        return WORD.matcher(name)
                .replaceAll(word -> CONSTANT.matcher(word.group()).matches() ? "$0" : "#");
    }

    /// The name of a collection, queue or topic, with `#` for each run of words that have digits. Such names are often long, and
    /// mostly constant.
    static String withoutNumbers(String name) {
        return NUMBER.matcher(name).replaceAll("#").replaceAll("#([-_]#)+", "#");
    }

    /// For the content of a message whose end is known, so that the next one can be read anyway.
    static String orNotDecoded(Supplier<String> text) {
        try {
            return text.get();
        } catch (RuntimeException e) {
            return Decoded.Response.NOT_DECODED;
        }
    }

    /// The last of the three parts of a token of SASL PLAIN (RFC 4616).
    static Decoded.Credential plainPassword(ByteBuffer token) {
        Input.string(token);
        Input.string(token);
        return new Decoded.Credential(Input.string(token));
    }

    static String cut(String text, int max) {
        return text.length() <= max ? text : text.substring(0, max) + "…";
    }

    /// Keeps both ends, because a statement ends with its condition.
    static String cutMiddle(String text) {
        return text.length() <= MAX_TEXT
                ? text
                : cut(text, MAX_TEXT / 2) + text.substring(text.length() - MAX_TEXT / 2);
    }
}
