package dev.ordeal.checker.linear;

import java.util.Locale;

/// A number with its noun, such as `1 run` or `1,200 runs`.
public final class Plural {
    private Plural() {}

    /// Takes a noun in the singular, whose plural ends in s.
    public static String of(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s", number, inflect(number, noun));
    }

    /// The same without thousands separators, as in the sentences of verdicts.
    public static String plain(long number, String noun) {
        return number + " " + inflect(number, noun);
    }

    private static String inflect(long number, String noun) {
        return number == 1 ? noun : noun + "s";
    }
}
