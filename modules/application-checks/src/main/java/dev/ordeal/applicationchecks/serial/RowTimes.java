package dev.ordeal.applicationchecks.serial;

import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Finds the values in rows that follow the clock of the run. Two equal references may fall into the same second, so noise alone would not
/// reveal all times. The look of a value is not enough either: 2 GiB in bytes is also a date in 2038.
///
/// A value follows the clock if it was the current time when it was written, or if another value of its column differs from it by the time
/// between their writes, as with `now() + 30 days`. One that is written again much later does not.
final class RowTimes {
    static final String PLACEHOLDER = "{time}";

    /// A date with a time of day, or the seconds since 1970 in any usual unit.
    private static final Pattern CANDIDATE =
            Pattern.compile(
                    "(?<date>20\\d\\d-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?)(Z|[+-]\\d\\d(:?\\d\\d)?)?"
                            + "|(?<![\\d.])(1[5-9]|2[01])\\d{8}(\\d{3}){0,3}(\\.\\d+)?(?!\\d)");

    /// In a column of times, another value so near the clock is one too, such as a deadline with a random part.
    private static final double NEAR_SECONDS = 2 * 365 * 86_400;

    /// By how much a time may be older than its write, and the clocks of two machines may differ.
    private static final double TOLERANCE_SECONDS = 0.1;

    private record Column(String table, String name) {}

    /// The time between two reads of the rows, in seconds since 1970.
    private record Window(double from, double to) {}

    /// By the text of each candidate that the run has written, when it did.
    private final Map<Column, Map<String, List<Window>>> writes = new HashMap<>();

    /// The columns in which a number has changed. A counter may grow by about one a second, so its pace alone makes it no time.
    private final Set<Column> counters = new HashSet<>();

    /// For the columns with times, the written candidates that are none.
    private final Map<Column, Set<String>> exceptions = new HashMap<>();

    /// Whether each read has recorded its clock. If not, every candidate is a time.
    private final boolean hasClock;

    /// @param reads the successful ones of a history, in order
    RowTimes(List<RowsRead> reads) {
        hasClock = reads.stream().allMatch(read -> read.clockMillis() != null);
        for (int i = 1; hasClock && i < reads.size(); i++) {
            Window window = new Window(secondsOf(reads.get(i - 1)), secondsOf(reads.get(i)));
            reads.get(i).changes().forEach(change -> addWrites(change, window));
        }
        writes.forEach(this::classify);
    }

    private static double secondsOf(RowsRead read) {
        return Objects.requireNonNull(read.clockMillis()) / 1e3;
    }

    private void addWrites(RowChange change, Window window) {
        Map<String, @Nullable Object> before =
                Objects.requireNonNullElse(change.before(), Map.of());
        Map<String, @Nullable Object> after = Objects.requireNonNullElse(change.after(), Map.of());
        after.forEach((column, value) -> {
            if (before.get(column) instanceof Number old && !old.equals(value)) {
                counters.add(new Column(change.table(), column));
            }
            Set<String> written = candidatesIn(value);
            written.removeAll(candidatesIn(before.get(column)));
            for (String candidate : written) {
                writes.computeIfAbsent(new Column(change.table(), column), first -> new HashMap<>())
                        .computeIfAbsent(candidate, first -> new ArrayList<>())
                        .add(window);
            }
        });
    }

    private static Set<String> candidatesIn(@Nullable Object value) {
        return CANDIDATE
                .matcher(value == null ? "" : textOf(value))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// A value without an exponent.
    static String textOf(Object value) {
        return value instanceof Double number
                ? BigDecimal.valueOf(number).toPlainString()
                : value.toString();
    }

    private void classify(Column column, Map<String, List<Window>> candidates) {
        List<Written> varying =
                candidates.entrySet().stream()
                        .map(candidate -> Written.of(candidate.getKey(), candidate.getValue()))
                        .filter(written -> !written.isConstant())
                        .toList();
        Set<Written> following =
                varying.stream()
                        .filter(written -> written.isNearClock() || !counters.contains(column))
                        .filter(written ->
                                written.wasCurrent()
                                        || varying.stream().anyMatch(written::keepsPaceWith))
                        .collect(Collectors.toSet());
        // A few values may fit by chance.
        if (!following.isEmpty() && 4 * following.size() >= varying.size()) {
            Set<String> others = new TreeSet<>(candidates.keySet());
            varying.stream()
                    .filter(written -> following.contains(written) || written.isNearClock())
                    .forEach(time -> others.remove(time.text));
            exceptions.put(column, others);
        }
    }

    /// A candidate, with its first and its last write.
    ///
    /// @param seconds since 1970, in whichever time zone it has; NaN for an impossible date
    private record Written(String text, double seconds, Window first, Window last) {
        static Written of(String text, List<Window> windows) {
            return new Written(text, parse(text), windows.getFirst(), windows.getLast());
        }

        private static double parse(String text) {
            String date = CANDIDATE.matcher(text).results().findFirst().orElseThrow().group("date");
            if (date == null) {
                int digits = text.split("\\.", 2)[0].length();
                return new BigDecimal(text).movePointLeft(digits - 10).doubleValue();
            }
            try {
                LocalDateTime time = LocalDateTime.parse(date.replace(' ', 'T'));
                return time.toInstant(ZoneOffset.UTC).toEpochMilli() / 1e3;
            } catch (DateTimeParseException e) {
                return Double.NaN;
            }
        }

        /// By how much it may have been rounded.
        double resolution() {
            if (seconds % 60 == 0) {
                return 60;
            }
            return seconds % 1 == 0 ? 1 : TOLERANCE_SECONDS;
        }

        boolean isConstant() {
            return last.from - first.to > resolution() + 1;
        }

        boolean wasCurrent() {
            return seconds >= first.from - resolution() && seconds <= first.to + resolution();
        }

        boolean isNearClock() {
            return Math.abs(seconds - first.to) < NEAR_SECONDS;
        }

        boolean keepsPaceWith(Written other) {
            return isLaterBy(other) || other.isLaterBy(this);
        }

        /// Between writes in adjacent windows, any small step would fit.
        private boolean isLaterBy(Written earlier) {
            double least = first.from - earlier.first.to;
            double most = first.to - earlier.first.from;
            double rounding = Math.min(resolution(), earlier.resolution());
            double step = seconds - earlier.seconds;
            return least > 0 && step > 0 && step >= least - rounding && step <= most + rounding;
        }
    }

    /// Replaces the times in a value of a column by the [#PLACEHOLDER]. That includes those which the column had before the run.
    String masked(String table, String column, String text) {
        if (!hasClock) {
            return withoutCandidates(text);
        }
        Set<String> others = exceptions.get(new Column(table, column));
        return others == null
                ? text
                : CANDIDATE
                        .matcher(text)
                        .replaceAll(found ->
                                others.contains(found.group()) ? found.group() : PLACEHOLDER);
    }

    /// Replaces everything that looks like a time.
    static String withoutCandidates(String text) {
        return CANDIDATE.matcher(text).replaceAll(PLACEHOLDER);
    }

    /// What is left out, for the user: `the times in orders.paid_at`.
    List<String> leftOut() {
        return exceptions.keySet().stream()
                .map(column -> "the times in %s.%s".formatted(column.table, column.name))
                .sorted()
                .toList();
    }
}
