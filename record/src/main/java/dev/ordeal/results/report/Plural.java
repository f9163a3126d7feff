package dev.ordeal.results.report;

import dev.ordeal.checker.api.Internal;
import java.util.Locale;

/// A number with its noun, such as `1 run` or `1,200 runs`.
@Internal
public final class Plural {
    private Plural() {}

    /// Takes a noun in the singular, whose plural ends in s.
    public static String of(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }
}
