package dev.ordeal.checker.serial;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// The keys and `{value}`s of serial episodes. Each has the number of its episode, which makes it unique in the run, and lets the check
/// compare two episodes by replacing that number: the key `k700012` has the values `70001201` and `70001202`.
public final class SerialKeys {
    private static final int FIRST_NUMBER = 700_001;

    /// The key of no episode, in which episodes are planned and compared.
    public static final String COMMON_KEY = key(-1);

    /// The number of an episode, with or without the two digits of a role. The microseconds of a time are not one.
    private static final Pattern NUMBER =
            Pattern.compile("(?<!\\d|:\\d\\d\\.)(7\\d{5})(?=(\\d\\d)?(?!\\d))");

    private SerialKeys() {}

    /// The key of an episode, counted from 0.
    public static String key(int episode) {
        return "k" + (FIRST_NUMBER + episode);
    }

    public static boolean isKey(String key) {
        return key.matches("k7\\d{5}");
    }

    /// A value of a key. Its role, from 0 to 99, tells the requests of an episode apart.
    public static String value(String key, int role) {
        return number(key) + String.format(Locale.ROOT, "%02d", role);
    }

    private static String number(String key) {
        return key.substring(1);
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
