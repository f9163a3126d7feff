package dev.ordeal.results.record;

import dev.ordeal.results.record.RecordedLogs.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The log lines of a period whose kind is new or rare in the whole log of their node. Lines about connections and heartbeats are
/// neither, and a rollback or a change of roles is.
///
/// @param lines in the order of time, masked
/// @param frequentKinds the kinds that some node has logged often
public record RareLines(List<Line> lines, Set<String> frequentKinds) {
    public static final RareLines NONE = new RareLines(List.of(), Set.of());

    /// A kind that a node has logged more often is not rare.
    private static final int MAX_COUNT = 5;

    private static final int MAX_PER_NODE = 6;

    /// What a node has logged of one kind.
    private static final class Kind {
        final long firstNanos;
        int count;

        Kind(long firstNanos) {
            this.firstNanos = firstNanos;
        }
    }

    /// Finds them in the logs of all nodes.
    ///
    /// @param kindOfLine is equal for lines that differ only in numbers and ids
    public static RareLines find(
            RecordedLogs logs, long fromNanos, long toNanos, UnaryOperator<String> kindOfLine) {
        List<Line> chosen = new ArrayList<>();
        Set<String> frequent = new HashSet<>();
        for (String node : logs.directory().nodeNames()) {
            Map<String, Kind> kinds = new HashMap<>();
            Map<Kind, Line> firstInPeriod = new LinkedHashMap<>();
            logs.forEachUnmasked(
                    node,
                    line -> {
                        Kind kind =
                                kinds.computeIfAbsent(
                                        kindOfLine.apply(line.text()),
                                        _ -> new Kind(line.atNanos()));
                        kind.count++;
                        if (line.atNanos() >= fromNanos && line.atNanos() <= toNanos) {
                            firstInPeriod.putIfAbsent(kind, line);
                        }
                    });
            kinds.forEach((name, kind) -> {
                if (kind.count > MAX_COUNT) {
                    frequent.add(name);
                }
            });
            firstInPeriod.entrySet().stream()
                    .filter(entry ->
                            entry.getKey().count <= MAX_COUNT
                                    || entry.getKey().firstNanos >= fromNanos)
                    .sorted(orderByInterest(fromNanos))
                    .limit(MAX_PER_NODE)
                    .forEach(entry -> chosen.add(RecordedLogs.mask(entry.getValue())));
        }
        chosen.sort(
                Comparator.comparingLong(Line::atNanos)
                        .thenComparingLong(Line::offset)
                        .thenComparingInt(Line::number));
        return new RareLines(List.copyOf(chosen), frequent);
    }

    /// An election or a restart brings dozens of rare kinds. Those that are new come first, and among them warnings and roles.
    private static Comparator<Map.Entry<Kind, Line>> orderByInterest(long fromNanos) {
        return Comparator.<Map.Entry<Kind, Line>, Boolean>comparing(
                        entry -> entry.getKey().firstNanos < fromNanos)
                .thenComparing(entry -> entry.getKey().count > MAX_COUNT)
                .thenComparing(entry ->
                        !RelevantLogLines.namesTrouble(entry.getValue().text())
                                && !RelevantLogLines.namesRole(entry.getValue().text()))
                .thenComparingInt(entry -> entry.getKey().count);
    }
}
