package dev.ordeal.checker.history;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Converts the times of a file, with any unit and origin, to nanoseconds since the beginning of the history.
///
/// The first times in the file determine the unit. Texts are ISO 8601, fractions are seconds, and numbers since 1970 are recognized
/// by their size. All others are nanoseconds; a note warns if that makes calls impossibly short. No unit changes a verdict.
///
/// @param field with the time
/// @param unitNanos 0 if the times are texts
public record FileClock(String field, long unitNanos, long originNanos, List<String> notes) {
    /// Times that begin later than this have another origin than the history.
    private static final long MAX_START_NANOS = 3_600_000_000_000L;

    private static final int MIN_SAMPLES = 4;

    /// Real events do not follow each other as fast as this.
    private static final BigDecimal SHORTEST_GAP = BigDecimal.valueOf(1_000);

    /// The usual name of the field with the time. Others count only in files without it.
    private static final String TIME = "time";

    private static final Pattern FIELD =
            Pattern.compile(
                    "(?:\"(?<json>%1$s)\"\\s*:|:(?<edn>%1$s)\\s)\\s*(?:#inst\\s*)?(?<time>\"[^\"]*\"|-?\\d[\\d.]*(?:[eE][-+]?\\d+)?)"
                            .formatted("(@?timestamp|time|ts|t)" + TimeUnits.SUFFIX));

    /// Makes a clock for a file whose events have a field with their time: `time`, or else the first other usual name.
    public static FileClock of(Path file, Import how) throws IOException {
        FieldRoles roles = new FieldRoles(how.rules().fields());
        String head = roles.isEmpty() ? Histories.head(file) : roles.inEdn(Histories.head(file));
        Map<String, List<Object>> times = new LinkedHashMap<>();
        Matcher matcher = FIELD.matcher(head);
        while (matcher.find() && matcher.end() < head.length()) {
            String json = matcher.group("json");
            String name = json == null ? matcher.group("edn") : json;
            Object time = number(matcher.group("time").replace("\"", ""));
            times.computeIfAbsent(name, unseen -> new ArrayList<>()).add(time);
        }
        String field =
                times.containsKey(TIME) ? TIME : times.keySet().stream().findFirst().orElse(TIME);
        TimeUnits unit =
                how.times().unit() == null
                        ? TimeUnits.inName(field).orElse(null)
                        : how.times().unit();
        try {
            FileClock clock = of(times.getOrDefault(field, List.of()), unit);
            return new FileClock(field, clock.unitNanos, clock.originNanos, clock.notes);
        } catch (HistoryFormatException e) {
            // The reader of that line will report the problem with its number.
            return new FileClock(field, 1, 0, List.of());
        }
    }

    /// Makes a clock for these times, which are the first ones of a history, or all.
    public static FileClock of(List<?> times, @Nullable TimeUnits given) {
        if (times.isEmpty()) {
            return new FileClock(TIME, 1, 0, List.of());
        }
        if (times.getFirst() instanceof String text) {
            return new FileClock(TIME, 0, instant(text), List.of("times count from " + text));
        }
        List<BigDecimal> numbers =
                times.stream()
                        .filter(Number.class::isInstance)
                        .map(time -> new BigDecimal(time.toString()))
                        .toList();
        BigDecimal earliest =
                numbers.stream()
                        .min(BigDecimal::compareTo)
                        .orElseThrow(() -> noTime(times.getFirst()));
        List<String> notes = new ArrayList<>();
        long unit = (given == null ? guessed(numbers, earliest, notes) : given).nanos();
        long start = nanos(earliest, unit);
        if (start >= 0 && start <= MAX_START_NANOS) {
            return new FileClock(TIME, unit, 0, notes);
        }
        boolean since1970 = start > 1_000_000_000_000_000_000L;
        String date = since1970 ? " (" + Instant.EPOCH.plusNanos(start) + ")" : "";
        notes.add("times count from the first, " + earliest.toPlainString() + date);
        return new FileClock(TIME, unit, start, notes);
    }

    private static TimeUnits guessed(
            List<BigDecimal> numbers, BigDecimal earliest, List<String> notes) {
        int digits = earliest.precision() - earliest.scale();
        if (numbers.stream().anyMatch(n -> n.stripTrailingZeros().scale() > 0)) {
            // Since 1970, also with fractions: the size says the unit.
            TimeUnits unit =
                    switch (digits) {
                        case 13 -> TimeUnits.MILLISECONDS;
                        case 16 -> TimeUnits.MICROSECONDS;
                        case 19 -> TimeUnits.NANOSECONDS;
                        default -> TimeUnits.SECONDS;
                    };
            notes.add(
                    "times have fractions and were taken as %s; use --time-unit to override"
                            .formatted(unit.words()));
            return unit;
        }
        List<BigDecimal> gaps =
                IntStream.range(1, numbers.size())
                        .mapToObj(i -> numbers.get(i).subtract(numbers.get(i - 1)))
                        .filter(gap -> gap.signum() > 0)
                        .sorted()
                        .toList();
        boolean tooShort = !gaps.isEmpty() && gaps.get(gaps.size() / 2).compareTo(SHORTEST_GAP) < 0;
        TimeUnits unit =
                switch (digits) {
                    case 16 -> TimeUnits.MICROSECONDS;
                    case 13 -> tooShort ? TimeUnits.MILLISECONDS : TimeUnits.NANOSECONDS;
                    case 10 -> tooShort ? TimeUnits.SECONDS : TimeUnits.NANOSECONDS;
                    default -> TimeUnits.NANOSECONDS;
                };
        if (unit != TimeUnits.NANOSECONDS) {
            notes.add(
                    "times were taken as %s since 1970; use --time-unit to override"
                            .formatted(unit.words()));
        } else if (tooShort && numbers.size() >= MIN_SAMPLES) {
            notes.add(
                    "times were taken as nanoseconds, which makes half of all steps shorter than a microsecond: use --time-unit ms if they are milliseconds");
        }
        return unit;
    }

    /// Converts a whole number of units.
    long at(long time) {
        try {
            return Math.subtractExact(Math.multiplyExact(time, unitNanos), originNanos);
        } catch (ArithmeticException e) {
            throw outOfRange(time);
        }
    }

    /// Converts a number in quotes to a number; other texts are returned unchanged.
    public static Object number(String text) {
        return Numbers.parse(text.strip()).map(Object.class::cast).orElse(text);
    }

    /// Converts a number or a text to a time.
    public long at(Object said) {
        return switch (said instanceof String text ? number(text) : said) {
            case Long whole -> at((long) whole);
            case String text -> instant(text) - originNanos;
            case Number number -> nanos(new BigDecimal(number.toString()), unitNanos) - originNanos;
            case Object other -> throw noTime(other);
        };
    }

    /// The time itself, for comparing it with those of other files; in nanoseconds if it is a text.
    static BigDecimal absolute(Object said) {
        return switch (said instanceof String text ? number(text) : said) {
            case Number number -> new BigDecimal(number.toString());
            case String text -> BigDecimal.valueOf(instant(text));
            case Object other -> throw noTime(other);
        };
    }

    private static HistoryFormatException noTime(Object time) {
        return new HistoryFormatException(
                "the time " + time + " is neither a number nor an ISO 8601 time");
    }

    /// Converts a field such as `latency_ms`, whose unit is that of the times if its name has none.
    public long duration(Map.Entry<String, @Nullable Object> field) {
        Optional<BigDecimal> said = TimeUnits.nanos(String.valueOf(field.getValue()));
        if (said.isPresent()) {
            return nanos(said.get(), 1);
        }
        TimeUnits named = TimeUnits.inName(field.getKey()).orElse(null);
        Object amount = number(String.valueOf(field.getValue()));
        if (!(amount instanceof Number) || (named == null && unitNanos == 0)) {
            throw new HistoryFormatException(
                    "the %1$s %2$s has no known unit: write a number, and name the field %1$s_ms"
                            .formatted(field.getKey(), amount));
        }
        return nanos(new BigDecimal(amount.toString()), named == null ? unitNanos : named.nanos());
    }

    private static long nanos(BigDecimal time, long unitNanos) {
        try {
            return time.multiply(BigDecimal.valueOf(unitNanos)).toBigInteger().longValueExact();
        } catch (ArithmeticException e) {
            throw outOfRange(time);
        }
    }

    private static HistoryFormatException outOfRange(Object time) {
        return new HistoryFormatException(
                "the time " + time + " is too large for its unit: set the unit with --time-unit");
    }

    private static long instant(String text) {
        Optional<BigDecimal> since = TimeUnits.nanos(text);
        if (since.isPresent()) {
            return nanos(since.get(), 1);
        }
        String iso =
                text.strip()
                        .replaceFirst(" ([+-]\\d{4}) [A-Z]+( m=\\S+)?$", "$1")
                        .replaceFirst(" (UTC|GMT)$", "Z")
                        .replace(' ', 'T')
                        .replace(',', '.')
                        .replaceFirst("(T.*[+-]\\d\\d)(\\d\\d)$", "$1:$2");
        try {
            Instant instant =
                    iso.matches(".*T.*(Z|[+-]\\d\\d:?\\d\\d)")
                            ? OffsetDateTime.parse(iso).toInstant()
                            : LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC);
            long seconds = Math.multiplyExact(instant.getEpochSecond(), 1_000_000_000L);
            return Math.addExact(seconds, instant.getNano());
        } catch (DateTimeException | ArithmeticException e) {
            throw new HistoryFormatException(
                    "the time \"%s\" is neither a number nor an ISO 8601 time, as 2026-01-31T12:00:00.123Z"
                            .formatted(text));
        }
    }
}
