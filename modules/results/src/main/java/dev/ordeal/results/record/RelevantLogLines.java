package dev.ordeal.results.record;

import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Chooses the log lines that are about some operations: what a power failure undid meanwhile, lines with their values, errors while they
/// ran, and what each node had last said about its role.
public final class RelevantLogLines {
    private static final int LINES_READ = 3_000;
    private static final int MAX_OPERATIONS = 12;
    private static final int MAX_PER_REASON = 4;

    private static final Pattern TROUBLE =
            Pattern.compile(
                    "(?i)(error|exception)\\b|\\b(fatal|panic|warn(ing)?|fail(ed|ure)|timed? ?out|retr(y|ies|ying))\\b");
    private static final Pattern ROLE =
            Pattern.compile(
                    "(?i)\\b(leads|leader|leading|follower|following|elected|primary(?! key)|master(?! process)|promoted|step(s|ped|ping) down)\\b");

    private RelevantLogLines() {}

    /// The lines in the order of their times; empty if none is about these operations.
    ///
    /// @param lateNanos how long after its printing a line may have got its time
    /// @param hasRoles false for an application, whose services use words such as "following" in their ordinary sense
    public static List<RecordedLogs.Line> of(
            RecordedLogs logs,
            History history,
            List<Integer> indexes,
            long lateNanos,
            boolean hasRoles) {
        // The read of a check comes long after the damage.
        List<Operation> operations =
                indexes.reversed().stream()
                        .map(history::operation)
                        .filter(operation -> !operation.f().startsWith(Operation.OF_CHECK))
                        .limit(MAX_OPERATIONS)
                        .toList();
        if (operations.isEmpty()) {
            return List.of();
        }
        NavigableSet<Long> moments = new TreeSet<>();
        operations.forEach(operation ->
                moments.addAll(
                        List.of(operation.invokedNanos(), history.lastNanos(operation.index()))));
        List<RecordedLogs.Line> lines =
                logs.nearest(moments, LINES_READ).lines().stream()
                        .filter(line -> line.atNanos() <= moments.last() + lateNanos)
                        .toList();
        List<RecordedLogs.Line> meanwhile =
                lines.stream().filter(line -> line.atNanos() >= moments.first()).toList();

        Set<RecordedLogs.Line> chosen = new HashSet<>(hasRoles ? lastRoles(lines) : List.of());
        chosen.addAll(first(lines.reversed(), line -> line.undone().isPresent()));
        chosen.addAll(about(meanwhile, operations));
        return lines.stream().filter(chosen::contains).toList();
    }

    /// Of the lines from the time of some operations, those with their values, and errors.
    public static List<RecordedLogs.Line> about(
            List<RecordedLogs.Line> meanwhile, List<Operation> operations) {
        Set<RecordedLogs.Line> chosen =
                new HashSet<>(first(meanwhile, line -> namesTrouble(line.text())));
        chosen.addAll(
                first(
                        meanwhile,
                        line ->
                                operations.stream()
                                        .anyMatch(operation ->
                                                Mentions.identifies(line.text(), operation))));
        return meanwhile.stream().filter(chosen::contains).toList();
    }

    /// Of lines that differ only in their numbers, one is enough.
    private static List<RecordedLogs.Line> first(
            List<RecordedLogs.Line> lines, Predicate<RecordedLogs.Line> isWanted) {
        Set<String> shapes = new HashSet<>();
        return lines.stream()
                .filter(isWanted)
                .filter(line -> shapes.add(line.node() + line.text().replaceAll("\\d+", "")))
                .limit(MAX_PER_REASON)
                .toList();
    }

    /// Of each node, the last of these lines that names a role in a replicated system.
    public static Collection<RecordedLogs.Line> lastRoles(List<RecordedLogs.Line> lines) {
        Map<String, RecordedLogs.Line> byNode = new TreeMap<>();
        lines.stream()
                .filter(line -> namesRole(line.text()))
                .forEach(line -> byNode.put(line.node(), line));
        return byNode.values();
    }

    public static boolean namesRole(String line) {
        return ROLE.matcher(line).find();
    }

    public static boolean namesTrouble(String line) {
        return TROUBLE.matcher(line).find();
    }
}
