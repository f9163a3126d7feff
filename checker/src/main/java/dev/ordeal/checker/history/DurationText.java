package dev.ordeal.checker.history;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the durations in options, descriptions, suites, compose files and histories. A duration is one or more numbers, each with its
/// unit: `500ms`, `2.5s`, `1m30s`. The units are `ns`, `us`, `ms`, `s`, `m`, `h`, `d` and `w`.
public final class DurationText {
    private static final Pattern PART =
            Pattern.compile("(\\d+(?:\\.\\d*)?|\\.\\d+) ?([nuµμm]s|[smhdw]) ?");

    /// The most nanoseconds that fit into a `long`.
    private static final BigDecimal MAX_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);

    private DurationText() {}

    /// Empty for any other text, and for more than 292 years.
    public static Optional<Duration> parse(String text) {
        return parseNanos(text)
                .filter(nanos -> nanos.compareTo(MAX_NANOS) <= 0)
                .map(nanos ->
                        Duration.ofNanos(nanos.setScale(0, RoundingMode.HALF_UP).longValue()));
    }

    /// Returns the exact number of nanoseconds, however large; empty if the text is no duration.
    static Optional<BigDecimal> parseNanos(String text) {
        BigDecimal sum = BigDecimal.ZERO;
        Matcher part = PART.matcher(text);
        do {
            if (!part.lookingAt()) {
                return Optional.empty();
            }
            BigDecimal unitNanos = BigDecimal.valueOf(parseUnit(part.group(2)).toNanos());
            sum = sum.add(new BigDecimal(part.group(1)).multiply(unitNanos));
            part.region(part.end(), text.length());
        } while (part.regionStart() < text.length());
        return Optional.of(sum);
    }

    private static Duration parseUnit(String unit) {
        return switch (unit) {
            case "ns" -> Duration.ofNanos(1);
            case "us", "µs", "μs" -> Duration.ofNanos(1_000);
            case "ms" -> Duration.ofMillis(1);
            case "s" -> Duration.ofSeconds(1);
            case "m" -> Duration.ofMinutes(1);
            case "h" -> Duration.ofHours(1);
            case "d" -> Duration.ofDays(1);
            case "w" -> Duration.ofDays(7);
            default -> throw new IllegalStateException("the pattern has no unit " + unit);
        };
    }
}
