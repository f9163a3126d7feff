package dev.ordeal.checker.history;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The units of times in histories.
public enum TimeUnits {
    NANOSECONDS("ns", 1, "ns|nanos|nanoseconds"),
    MICROSECONDS("us", 1_000, "us|micros|microseconds"),
    MILLISECONDS("ms", 1_000_000, "ms|millis|milliseconds"),
    SECONDS("s", 1_000_000_000, "sec|secs|seconds");

    /// A unit at the end of a field's name, as in `start_ms`.
    public static final String SUFFIX =
            Stream.of(values()).map(unit -> unit.words).collect(joining("|", "([_-]?(", "))?"));

    private final String label;
    private final long nanos;

    /// At the end of a field's name, as a regular expression.
    private final String words;

    TimeUnits(String label, long nanos, String words) {
        this.label = label;
        this.nanos = nanos;
        this.words = words;
    }

    /// The name on the command line: `ms`.
    public String label() {
        return label;
    }

    public long nanos() {
        return nanos;
    }

    String words() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The unit at the end of a field's name.
    public static Optional<TimeUnits> inName(String field) {
        String name = field.toLowerCase(Locale.ROOT);
        return Stream.of(values())
                .filter(unit -> name.matches(".*(" + unit.words + ")"))
                .findFirst();
    }

    /// The nanoseconds in a text such as `3ms` or `1m2.5s`, as Go prints them.
    static Optional<BigDecimal> nanos(String duration) {
        return DurationText.parseNanos(duration.replaceAll("\\s", ""));
    }

    public static Optional<TimeUnits> labelled(String label) {
        return Stream.of(values()).filter(unit -> unit.label.equals(label)).findFirst();
    }
}
