package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A text without the escapes of string literals, URLs and HTML, and without colours. Encoders differ in which
/// characters they escape and how, so a secret is easier to find here than by listing its spellings.
final class Unescaped {
    /// A text that was quoted several times has several backslashes.
    private static final Pattern ESCAPE =
            Pattern.compile(
                    "(?<colour>"
                            + CredentialPlaces.COLOUR
                            + ")"
                            + "|(?:%(?:25)?|\\\\++x)(?<byte>\\p{XDigit}{2})"
                            + "|\\\\++(?<octal>[0-3][0-7]{2})"
                            + "|\\\\++(?:u|U0000)(?<unit>\\p{XDigit}{4})"
                            + "|(?:\\\\++[ux]\\{|&#[xX])(?<hex>\\p{XDigit}{1,5})[};]"
                            + "|&#(?<decimal>\\d{1,6});"
                            + "|(?:\\\\++|&)(?<name>(?<=\\\\)[nrt]|(?<=&)(?:amp|lt|gt|quot|apos);)"
                            + "|\\\\++");

    private static final Map<String, String> NAMED =
            Map.of(
                    "n", "\n", "r", "\r", "t", "\t", "amp;", "&", "lt;", "<", "gt;", ">", "quot;",
                    "\"", "apos;", "'");

    /// One character for each byte of UTF-8, since some escapes stand for bytes and others for characters.
    private final StringBuilder bytes = new StringBuilder();

    /// For each byte, where its spelling begins and ends in the original.
    private int[] starts = new int[64];

    private int[] ends = new int[64];

    Unescaped(String original) {
        Matcher escape = ESCAPE.matcher(original);
        int start = 0;
        for (int at = 0; at < original.length(); ) {
            int character = original.codePointAt(at);
            boolean isEscape =
                    beginsEscape(character) && escape.region(at, original.length()).lookingAt();
            at = isEscape ? escape.end() : at + Character.charCount(character);
            String decoded = isEscape ? decode(escape) : bytesOf(character);
            append(decoded, start, at);
            // Bare backslashes belong to the character after them.
            if (!decoded.isEmpty() || escape.group("colour") != null) {
                start = at;
            }
        }
    }

    static boolean mayHaveEscapes(String text) {
        return text.chars().anyMatch(Unescaped::beginsEscape);
    }

    private static boolean beginsEscape(int character) {
        return character == '\\' || character == '%' || character == '&' || character == 0x1b;
    }

    private static String decode(Matcher escape) {
        if (escape.group("byte") != null) {
            return Character.toString(Integer.parseInt(escape.group("byte"), 16));
        }
        if (escape.group("octal") != null) {
            return Character.toString(Integer.parseInt(escape.group("octal"), 8));
        }
        if (escape.group("unit") != null) {
            return bytesOf(Integer.parseInt(escape.group("unit"), 16));
        }
        if (escape.group("hex") != null) {
            return bytesOf(Integer.parseInt(escape.group("hex"), 16));
        }
        if (escape.group("decimal") != null) {
            return bytesOf(Integer.parseInt(escape.group("decimal")));
        }
        String name = escape.group("name");
        return name == null ? "" : NAMED.getOrDefault(name, "");
    }

    private static String bytesOf(int character) {
        return character < 0x80
                ? Character.toString(character)
                : bytesOf(Character.toString(character));
    }

    /// A text in the form of [#text], with nothing decoded.
    static String bytesOf(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    private void append(String decoded, int start, int end) {
        int from = bytes.length();
        bytes.append(decoded);
        if (bytes.length() > starts.length) {
            starts = Arrays.copyOf(starts, 2 * bytes.length());
            ends = Arrays.copyOf(ends, starts.length);
        }
        Arrays.fill(starts, from, bytes.length(), start);
        Arrays.fill(ends, from, bytes.length(), end);
    }

    String text() {
        return bytes.toString();
    }

    /// Marks the characters of the original that spell the marked ones of [#text].
    void markOriginal(BitSet marked, BitSet original) {
        marked.stream().forEach(index -> original.set(starts[index], ends[index]));
    }
}
