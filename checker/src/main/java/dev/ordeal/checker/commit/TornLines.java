package dev.ordeal.checker.commit;

import dev.ordeal.checker.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Removes the facts of log lines that were cut short, or that ran into other output. Such a line may still match its
/// pattern, so only the other lines show that it is damaged. A wrong entry can look the same, so a line counts as torn only
/// [where its write was cut][LogCuts].
final class TornLines {
    /// Without repetitions, because a node may log an entry again at every restart.
    private final Map<Long, Set<Applied.Entry>> entriesByIndex;

    private final NavigableSet<Long> terms;

    private final List<NodeStreams> wholeFacts;
    private @Nullable Applied garbled;

    TornLines(History history, List<NodeStreams> nodes, long originNanos) {
        entriesByIndex =
                nodes.stream()
                        .flatMap(node -> node.applied().stream())
                        .map(Applied::entry)
                        .collect(Collectors.groupingBy(Applied.Entry::index, Collectors.toSet()));
        terms =
                nodes.stream()
                        .flatMap(node -> node.events().stream())
                        .map(NodeEvent::currentTerm)
                        .collect(Collectors.toCollection(TreeSet::new));
        wholeFacts =
                nodes.stream()
                        .map(node -> removeTorn(node, new LogCuts(history, node, originNanos)))
                        .toList();
    }

    List<NodeStreams> wholeFacts() {
        return wholeFacts;
    }

    /// A line that seems to run into other output although nothing cut it. It is either a wrong entry or the mixed output of two
    /// threads, so it is left out, and the check cannot hold.
    Optional<Applied> garbled() {
        return Optional.ofNullable(garbled);
    }

    private NodeStreams removeTorn(NodeStreams node, LogCuts cuts) {
        List<Applied> entries = new ArrayList<>();
        for (Applied applied : node.applied()) {
            Applied.Entry entry = applied.entry();
            List<Applied.Entry> others =
                    applied.line() == null ? List.of() : findOtherVersions(entry);
            boolean runsOn = others.stream().anyMatch(other -> runsOn(entry, other));
            boolean looksTorn =
                    runsOn
                            || others.stream()
                                    .anyMatch(other ->
                                            !runsOn(other, entry) && isCutShort(applied, other));
            if (looksTorn && cuts.mayHaveCut(applied.incarnation(), applied.nanos())) {
                continue;
            }
            if (!runsOn) {
                entries.add(applied);
            } else if (garbled == null) {
                garbled = applied;
            }
        }
        return new NodeStreams(
                node.node(), entries, wholeEvents(node, cuts), node.notes(), node.damages());
    }

    /// Returns what else was logged for the same index, term and key.
    private List<Applied.Entry> findOtherVersions(Applied.Entry entry) {
        return entriesByIndex.getOrDefault(entry.index(), Set.of()).stream()
                .filter(other ->
                        !other.equals(entry)
                                && other.term() == entry.term()
                                && Objects.equals(other.key(), entry.key()))
                .toList();
    }

    private static boolean isCutShort(Applied applied, Applied.Entry whole) {
        Applied.Entry entry = applied.entry();
        String line = String.valueOf(applied.line()).strip();
        // Without a key, an empty text may be that of a leader's no-op.
        return (entry.key() != null || !"".equals(entry.value()))
                && !"".equals(entry.op())
                && (endsWithin(line, entry.value(), whole.value())
                        || endsWithin(line, entry.op(), whole.op())
                        || endsWithin(line, entry.digest(), whole.digest()));
    }

    private static boolean endsWithin(String line, @Nullable Object part, @Nullable Object whole) {
        return part != null
                && whole != null
                && !part.equals(whole)
                && whole.toString().startsWith(part.toString())
                && line.endsWith(part.toString());
    }

    /// Whether several words stand in the place of a value that is one word, and begin like it.
    private static boolean runsOn(Applied.Entry entry, Applied.Entry whole) {
        return entry.value() instanceof String text
                && whole.value() instanceof String value
                && !value.contains(" ")
                && text.strip().contains(" ")
                && text.regionMatches(0, value, 0, 1);
    }

    /// A term that falls while the node runs may be the first digits of a later one.
    private List<NodeEvent> wholeEvents(NodeStreams node, LogCuts cuts) {
        Map<Integer, Long> highestByLife = new HashMap<>();
        List<NodeEvent> whole = new ArrayList<>();
        for (NodeEvent event : node.events()) {
            long term = event.currentTerm();
            long highest = highestByLife.merge(event.incarnation(), term, Math::max);
            String line = String.valueOf(event.line()).strip();
            if (term == highest
                    || !cuts.mayHaveCut(event.incarnation(), event.nanos())
                    || terms.tailSet(highest).stream()
                            .noneMatch(later -> endsWithin(line, term, later))) {
                whole.add(event);
            }
        }
        return whole;
    }
}
