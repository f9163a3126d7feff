package dev.ordeal.results.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The secrets that are masked wherever they appear, in any of their usual spellings. Not thread-safe.
final class KnownValues {
    static final int MIN_DISTINCTIVE = 6;

    /// From this length on, a value is also masked inside of a longer word.
    static final int MIN_UNMISTAKABLE = 12;

    private static final String CUT = "…";

    /// The spellings by their first characters. A run can have thousands of session tokens.
    private final Map<String, Set<String>> byPrefix = new HashMap<>();

    /// The secrets by those of their spellings that differ from them.
    private final Map<String, String> originals = new HashMap<>();

    private final BitSet firstCharacters = new BitSet();

    /// These stay, even if they are secrets too.
    private final Set<String> publicNames;

    KnownValues(Set<String> publicNames) {
        this.publicNames = publicNames;
    }

    /// Returns whether it is new.
    boolean add(String value) {
        boolean isNew = false;
        List<String> spellings = spellings(value);
        spellings.stream()
                .filter(spelling -> !spelling.equals(value))
                .forEach(spelling -> originals.putIfAbsent(spelling, value));
        for (String spelling :
                Stream.concat(spellings.stream(), SecretRemnants.of(value)).toList()) {
            if (Math.min(value.length(), spelling.length()) >= MIN_DISTINCTIVE) {
                firstCharacters.set(spelling.charAt(0));
                isNew |=
                        byPrefix.computeIfAbsent(
                                        spelling.substring(0, MIN_DISTINCTIVE),
                                        prefix -> new HashSet<>())
                                .add(spelling);
            }
        }
        return isNew;
    }

    /// As it is in an [Unescaped] text, and with the escapes that remain there: those of a form, a raw message, SQL,
    /// CSV and a shell. JSON escapes the two halves of an emoji separately, which become question marks.
    private static List<String> spellings(String value) {
        String bytes = Unescaped.bytesOf(value);
        return List.of(
                value,
                bytes,
                new Unescaped(value).text(),
                URLEncoder.encode(value, UTF_8),
                bytes.replace(' ', '+'),
                bytes.replaceAll("[^ -~]", "."),
                value.replace("'", "''"),
                value.replace("\"", "\"\""),
                value.replace("'", "'\\''"),
                value.replace("'", "'\"'\"'"),
                Unescaped.bytesOf(value.replaceAll("[\\x{10000}-\\x{10ffff}]", "??")));
    }

    /// Returns the secrets in a text without their escapes, or what the text has of them.
    List<String> findIn(String text) {
        BitSet secret = findInAnySpelling(text);
        List<String> found = new ArrayList<>();
        for (int at = secret.nextSetBit(0), end; at >= 0; at = secret.nextSetBit(end)) {
            end = secret.nextClearBit(at);
            String spelled = text.substring(at, end);
            String unescaped = new Unescaped(spelled).text();
            boolean isPlain =
                    byPrefix.getOrDefault(
                                    unescaped.substring(
                                            0, Math.min(unescaped.length(), MIN_DISTINCTIVE)),
                                    Set.of())
                            .contains(unescaped);
            found.add(
                    originals.getOrDefault(
                            unescaped,
                            originals.getOrDefault(spelled, isPlain ? unescaped : spelled)));
        }
        return found;
    }

    private BitSet findInAnySpelling(String text) {
        BitSet secret = find(text, CUT);
        if (Unescaped.mayHaveEscapes(text)) {
            Unescaped unescaped = new Unescaped(text);
            unescaped.markOriginal(find(unescaped.text(), Unescaped.bytesOf(CUT)), secret);
        }
        return secret;
    }

    String masked(String text) {
        if (byPrefix.isEmpty()) {
            return text;
        }
        BitSet secret = findInAnySpelling(text);
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        for (int at = secret.nextSetBit(0); at >= 0; at = secret.nextSetBit(copied)) {
            masked.append(text, copied, at).append(Secrets.MASK);
            copied = secret.nextClearBit(at);
        }
        return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
    }

    private BitSet find(String text, String cut) {
        BitSet secret = new BitSet();
        for (int at = 0; at + MIN_DISTINCTIVE <= text.length(); ) {
            int length = firstCharacters.get(text.charAt(at)) ? secretLength(text, at, cut) : 0;
            secret.set(at, at + length);
            at += Math.max(1, length);
        }
        return secret;
    }

    /// The length of the longest secret at an index, or of what a cut has left of it; 0 if there is none.
    private int secretLength(String text, int at, String cut) {
        int longest = 0;
        for (String value :
                byPrefix.getOrDefault(text.substring(at, at + MIN_DISTINCTIVE), Set.of())) {
            int length = MIN_DISTINCTIVE;
            while (text.regionMatches(at + length, value, length, 1)) {
                length++;
            }
            int end = at + length;
            boolean isCut =
                    text.startsWith(cut, end)
                            || (end == text.length() && length >= MIN_UNMISTAKABLE);
            boolean standsOut =
                    length >= MIN_UNMISTAKABLE || (!isInWord(text, at - 1) && !isInWord(text, end));
            if ((length == value.length() || isCut) && standsOut && !publicNames.contains(value)) {
                longest = Math.max(longest, length);
            }
        }
        return longest;
    }

    private static boolean isInWord(String text, int index) {
        return index >= 0
                && index < text.length()
                && (Character.isLetterOrDigit(text.charAt(index)) || text.charAt(index) == '_');
    }
}
