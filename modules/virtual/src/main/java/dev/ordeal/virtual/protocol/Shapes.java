package dev.ordeal.virtual.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Takes out of names, lines and messages what differs from time to time, so that events of one sort have one kind.
public final class Shapes {
    /// So much of a message decides.
    public static final int HEAD_BYTES = 32;

    /// So many bytes of a binary message are in its kind.
    public static final int TAG_BYTES = 8;

    /// In the name of a binary message, this stands for any byte.
    public static final char ANY_BYTE = '?';

    /// Writes of this size are mostly pieces of a stream, which begin anywhere.
    private static final int BULK_BYTES = 2048;

    private static final int SMALLEST_CLASS_BYTES = 32;

    /// As in `PUB orders` of NATS, or `set cart` of memcached. A lower-case word alone on its line is more likely a value.
    private static final Pattern COMMAND = Pattern.compile("[A-Z]{2,12}(?=\\s)|[a-z]{3,7}(?= )");

    private static final int MOST_WORDS = 12;
    private static final int MESSAGE_WORDS = 3;

    /// Letters from `a` to `f` alone are a number from this length on.
    private static final int SHORTEST_HEX = 4;

    /// What may be the random part of a name from Python's `tempfile`, or from `mkstemp`.
    private static final Pattern MAYBE_RANDOM =
            Pattern.compile("\\btmp[a-z0-9_]{8}\\b|\\p{Alnum}{6,}");

    /// A word in upper case, lower case or camel case, unless it has the form of a name from `tempfile`.
    private static final Pattern ORDINARY_WORD =
            Pattern.compile(
                    "[A-Z0-9]+|(?!tmp.{8}$)[a-z0-9]+|[A-Z][a-z]+\\d*|[A-Za-z][a-z]{2,}([A-Z][a-z]{3,})+\\d*");

    private Shapes() {}

    /// `state.?` for `/data/state.XpkdpH`; empty if no part of the name looks random.
    public static Optional<String> ofTemporaryFile(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        String masked =
                MAYBE_RANDOM
                        .matcher(name)
                        .replaceAll(
                                word -> ORDINARY_WORD.matcher(word.group()).matches() ? "$0" : "?");
        return masked.equals(name) ? Optional.empty() : Optional.of(ofPath(masked));
    }

    /// `#-#.wal` for `/data/00a1-0007.wal`, and `seg#` for `seg12`.
    public static String ofPath(String path) {
        StringBuilder shape = new StringBuilder();
        for (int at = path.lastIndexOf('/') + 1; at < path.length(); ) {
            int end = Math.max(at + 1, endOfWord(path, at));
            String word = path.substring(at, end);
            // `log.ff` follows `log.fe`.
            boolean isCounter = path.startsWith(".", at - 1) && isHex(word) && !word.equals("db");
            shape.append(
                    isCounter || isNumber(word)
                            ? stem(word) + "#"
                            : word.charAt(0) <= ' ' ? "_" : word);
            at = end;
        }
        return shape.toString();
    }

    /// The small letters before the digits with which a word ends; empty if it has another form.
    private static String stem(String word) {
        int end = word.length();
        while (end > 0 && Character.isDigit(word.charAt(end - 1))) {
            end--;
        }
        String stem = word.substring(0, end);
        return !isHex(stem) && stem.chars().allMatch(Character::isLowerCase) ? stem : "";
    }

    /// The first words without digits.
    public static String ofLine(String line) {
        return words(line, MOST_WORDS);
    }

    /// The first words of a text, or else the small ones of the first bytes, which mostly are tags; and the order of its size.
    public static String ofMessage(byte[] head, int size) {
        if (size >= BULK_BYTES) {
            return "bulk";
        }
        int length = Math.min(head.length, HEAD_BYTES);
        StringBuilder shape = new StringBuilder();
        if (isText(head)) {
            shape.append(words(new String(head, 0, length, ISO_8859_1), MESSAGE_WORDS));
        } else {
            for (int i = 0; i < Math.min(length, TAG_BYTES); i++) {
                shape.append(head[i] >= 0 && head[i] < 16 ? Character.forDigit(head[i], 16) : '.');
            }
        }
        return shape.append(" <").append(2L * Integer.highestOneBit(size)).toString().strip();
    }

    /// The [kind of a message][#ofMessage] without the order of its size.
    public static String withoutSize(String kind) {
        int size = kind.indexOf('<');
        return size < 0 ? kind : kind.substring(0, size).strip();
    }

    /// Whether a name stands for this [kind of message][#ofMessage]. It may have [#ANY_BYTE] in some places.
    public static boolean isNamed(String name, String kind) {
        if (name.length() != kind.length()) {
            return false;
        }
        for (int i = 0; i < name.length(); i++) {
            if (name.charAt(i) != ANY_BYTE && name.charAt(i) != kind.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /// The command with which a message begins, or else only the order of its size.
    public static String classOfMessage(byte[] head, int size) {
        if (size >= BULK_BYTES) {
            return "bulk";
        }
        Matcher command = COMMAND.matcher(new String(head, ISO_8859_1));
        return isText(head) && command.lookingAt()
                ? command.group()
                : "<" + Math.max(SMALLEST_CLASS_BYTES, 2 * Integer.highestOneBit(size));
    }

    public static boolean isText(byte[] head) {
        boolean isText = true;
        for (int i = 0; i < Math.min(head.length, HEAD_BYTES); i++) {
            isText &= head[i] >= ' ' || head[i] == '\r' || head[i] == '\n';
        }
        return isText;
    }

    private static String words(String text, int most) {
        List<String> words = new ArrayList<>();
        for (int at = 0; at < text.length() && words.size() < most; ) {
            int end = endOfWord(text, at);
            String word = text.substring(at, end);
            if (word.length() > 1 && !isNumber(word)) {
                words.add(word);
            }
            at = end + 1;
        }
        return String.join(" ", words);
    }

    private static int endOfWord(String text, int from) {
        int end = from;
        while (end < text.length() && Character.isLetterOrDigit(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private static boolean isNumber(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (Character.isDigit(word.charAt(i))) {
                return true;
            }
        }
        return word.length() >= SHORTEST_HEX && isHex(word);
    }

    private static boolean isHex(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (!HexFormat.isHexDigit(word.charAt(i))) {
                return false;
            }
        }
        return true;
    }
}
