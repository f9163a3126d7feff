package dev.ordeal.checker.history;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the durations that users type in options and descriptions: a whole number and its unit, such as `500ms`, `30s`, `2m` or `1h`.
public final class DurationText {
    private static final Pattern FORM = Pattern.compile("(\\d{1,9}) ?(ms|s|m|h)");

    /// The longest duration whose nanoseconds fit into a `long`.
    private static final Duration LONGEST = Duration.ofNanos(Long.MAX_VALUE);

    private DurationText() {}

    /// Empty for any other text, and for more than 292 years.
    public static Optional<Duration> parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        ChronoUnit unit =
                switch (parts.group(2)) {
                    case "ms" -> ChronoUnit.MILLIS;
                    case "s" -> ChronoUnit.SECONDS;
                    case "m" -> ChronoUnit.MINUTES;
                    default -> ChronoUnit.HOURS;
                };
        return Optional.of(Duration.of(Long.parseLong(parts.group(1)), unit))
                .filter(duration -> duration.compareTo(LONGEST) <= 0);
    }
}
