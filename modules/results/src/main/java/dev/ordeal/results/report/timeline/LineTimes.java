package dev.ordeal.results.report.timeline;

import dev.ordeal.results.record.RecordedLogs;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds out when a line of a log was printed. Ordeal polls the logs, so it notices a line only some time later.
public final class LineTimes {
    public static final LineTimes NONE = new LineTimes(List.of());

    /// Even a busy machine reads a line within this time.
    private static final long MAX_DELAY_NANOS = 3_000_000_000L;

    /// A time of day near the start of a line, with at least milliseconds.
    private static final Pattern TIMESTAMP =
            Pattern.compile(".{0,48}?((?:[01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d[.,]\\d{3,9})");

    private final Map<NodeLine, NavigableSet<Long>> times = new HashMap<>();

    private record NodeLine(String node, String text) {
        NodeLine {
            text = text.replace("\t", "    ").strip();
        }
    }

    public LineTimes(List<RecordedLogs.Line> lines) {
        lines.forEach(line ->
                times.computeIfAbsent(
                                new NodeLine(line.node(), line.text()), first -> new TreeSet<>())
                        .add(line.atNanos()));
    }

    /// The time of the line from which a fact was taken; `noticedNanos` if there is no such line.
    public long printed(String node, @Nullable String line, long noticedNanos) {
        return Optional.ofNullable(line)
                .map(text -> times.get(new NodeLine(node, text)))
                .map(candidates -> candidates.floor(noticedNanos))
                .filter(nanos -> noticedNanos - nanos <= MAX_DELAY_NANOS)
                .orElse(noticedNanos);
    }

    /// Dates lines by their own timestamps, which requires that all nodes share one undisturbed clock. The line that was
    /// read soonest relates that clock to the run's. No line becomes later, and each log keeps its order.
    public static RecordedLogs.Excerpt byTimestamps(RecordedLogs.Excerpt excerpt) {
        long midnightNanos =
                excerpt.lines().stream()
                        .flatMap(line ->
                                timeOfDay(line).map(nanos -> line.atNanos() - nanos).stream())
                        .min(Long::compare)
                        .orElse(0L);
        Map<String, Long> nextLineNanos = new HashMap<>();
        List<RecordedLogs.Line> dated = new ArrayList<>();
        for (RecordedLogs.Line line : excerpt.lines().reversed()) {
            long stampedNanos =
                    timeOfDay(line)
                            .map(nanos -> midnightNanos + nanos)
                            .filter(nanos -> line.atNanos() - nanos <= MAX_DELAY_NANOS)
                            .orElse(line.atNanos());
            dated.add(line.at(nextLineNanos.merge(line.node(), stampedNanos, Math::min)));
        }
        return new RecordedLogs.Excerpt(
                dated.reversed().stream()
                        .sorted(Comparator.comparingLong(RecordedLogs.Line::atNanos))
                        .toList(),
                excerpt.unread());
    }

    private static Optional<Long> timeOfDay(RecordedLogs.Line line) {
        Matcher timestamp = TIMESTAMP.matcher(line.text());
        return timestamp.lookingAt()
                ? Optional.of(LocalTime.parse(timestamp.group(1).replace(',', '.')).toNanoOfDay())
                : Optional.empty();
    }
}
