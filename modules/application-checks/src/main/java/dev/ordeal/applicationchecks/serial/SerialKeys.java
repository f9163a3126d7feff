package dev.ordeal.applicationchecks.serial;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The keys and `{value}`s of serial episodes. Each has the number of its episode, which makes it unique in the run, and lets the check
/// compare two episodes by replacing that number: the key `k700012` has the values `70001201` and `70001202`.
public final class SerialKeys {
    private static final int FIRST_NUMBER = 700_001;

    /// The key of no episode, in which episodes are planned and compared.
    public static final String COMMON_KEY = key(-1);

    /// Follows the name of a read if it has read the [second key][#secondKey].
    public static final String OF_SECOND_KEY = "@2";

    private static final String SECOND_ROLE = "99";

    /// The number of an episode, with or without the two digits of a role, which zeros may follow. The microseconds of a time are not one.
    private static final Pattern NUMBER =
            Pattern.compile("(?<!\\d|:\\d\\d\\.)(7\\d{5})(?=(\\d\\d0*)?(?!\\d))");

    private static final Pattern KEY = Pattern.compile("k7\\d{5}(" + SECOND_ROLE + ")?");

    private SerialKeys() {}

    /// The key of an episode, counted from 0.
    public static String key(int episode) {
        return "k" + (FIRST_NUMBER + episode);
    }

    public static boolean isKey(String key) {
        return KEY.matcher(key).matches();
    }

    /// The other key of an episode whose requests have two, such as a transfer.
    public static String secondKey(String key) {
        return firstKey(key) + SECOND_ROLE;
    }

    /// The name with which the fields of a read begin.
    public static String nameOfRead(String f, String key) {
        return firstKey(key).equals(key) ? f : f + OF_SECOND_KEY;
    }

    /// The key of the episode to which a key belongs. Any other key stays as it is.
    public static String firstKey(String key) {
        return isKey(key) ? key.substring(0, COMMON_KEY.length()) : key;
    }

    /// A value of a key. Its role, from 0 to 99, tells the requests of an episode apart.
    public static String value(String key, int role) {
        return number(key) + String.format(Locale.ROOT, "%02d", role);
    }

    /// The `{uuid}` of an operation, from its key and its unique value, so that a retry has the same one. In a serial episode, it differs
    /// from that of an equal episode only in the number of the key.
    public static String uuid(String f, String key, @Nullable Object value) {
        String source = f + " " + key + " " + value;
        String hash =
                UUID.nameUUIDFromBytes(
                                (isKey(key) ? renamed(source, key, COMMON_KEY) : source)
                                        .getBytes(StandardCharsets.UTF_8))
                        .toString();
        // Many servers only take version 4.
        return (isKey(key) ? value(key, 0) : hash.substring(0, 8))
                + hash.substring(8, 14)
                + "4"
                + hash.substring(15);
    }

    private static String number(String key) {
        return firstKey(key).substring(1);
    }

    /// A text of the episode `from`, as the episode `to` would have it.
    public static String renamed(String text, String from, String to) {
        if (!text.contains(number(from))) {
            return text;
        }
        return NUMBER.matcher(text)
                .replaceAll(
                        found -> found.group().equals(number(from)) ? number(to) : found.group());
    }

    /// A text with the number of the [#COMMON_KEY] in place of that of every key.
    public static String withCommonKey(String text) {
        return NUMBER.matcher(text).replaceAll(number(COMMON_KEY));
    }

    /// Whether a text mentions one of these keys or its values, and not the given one.
    static boolean isOfOtherKey(String text, String key, Set<String> keys) {
        List<String> named = allIn(text);
        return !named.contains(key) && named.stream().anyMatch(keys::contains);
    }

    /// The keys that a text mentions, also through their values.
    static List<String> allIn(String text) {
        return NUMBER.matcher(text).results().map(found -> "k" + found.group()).toList();
    }
}
