package dev.ordeal.results.report.text;

import static dev.ordeal.checker.history.Nanos.MILLI;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.timeline.NodeTimelines;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Prints the roles of the nodes over time as a table for the terminal: a column of times, a column for each node, and the faults
/// across all columns. Events of the same millisecond share a row.
///
/// If the columns do not fit side by side, it says so and prints a line for each event.
public final class TimingTable {
    /// The longest word in a cell, `pre-candidate`; no column is narrower.
    private static final int NARROWEST = 13;

    private static final int TIME = 9;
    private static final String GAP = "  ";
    private static final String LEGEND =
            "t: term. life: starts of the node so far. log: the last index on its disk. Times in seconds.";

    /// Stands for all columns.
    private static final String ACROSS = "";

    private final List<String> nodes;
    private final Window window;
    private final int columns;

    /// What happened in each millisecond, by node.
    private final SortedMap<Long, Map<String, Set<String>>> rows = new TreeMap<>();

    private final StringBuilder text = new StringBuilder();

    /// The part of the record to print, with both ends.
    ///
    /// @param nodes the nodes to show; empty: all
    public record Window(long fromNanos, long toNanos, List<String> nodes) {
        public Window {
            if (fromNanos > toNanos) {
                throw new IllegalArgumentException(
                        "the window ends, at %s, before it begins, at %s"
                                .formatted(Descriptions.at(toNanos), Descriptions.at(fromNanos)));
            }
            nodes = List.copyOf(nodes);
        }

        public static Window all() {
            return new Window(Long.MIN_VALUE, Long.MAX_VALUE, List.of());
        }

        private boolean has(long nanos) {
            return fromNanos <= nanos && nanos <= toNanos;
        }

        private boolean has(String node) {
            return nodes.isEmpty() || nodes.contains(node);
        }
    }

    private TimingTable(List<String> nodes, Window window, int columns) {
        this.nodes = nodes;
        this.window = window;
        this.columns = columns;
    }

    /// Prints the table, with lines of at most `columns` characters.
    ///
    /// @param streams of the nodes, in the order of the columns
    /// @param columns at least 40
    public static String of(
            RunFacts facts,
            History history,
            List<NodeStreams> streams,
            Window window,
            int columns) {
        if (columns < 40) {
            throw new IllegalArgumentException("40 columns are needed, not " + columns);
        }
        List<NodeStreams> shown = streams.stream().filter(it -> window.has(it.node())).toList();
        Timeline timeline = Timeline.of(history);
        List<String> nodes = shown.stream().map(NodeStreams::node).toList();
        TimingTable table = new TimingTable(nodes, window, columns);
        for (NodeStreams stream : shown) {
            table.before(NodeTimelines.of(stream, facts.originNanos(), timeline));
            table.events(stream, facts.originNanos());
        }
        table.done(timeline);
        return table.print();
    }

    // --- Events

    private void add(long nanos, String column, String event) {
        if (window.has(nanos)) {
            rows.computeIfAbsent(Math.floorDiv(nanos, MILLI), _ -> new HashMap<>())
                    .computeIfAbsent(column, _ -> new LinkedHashSet<>())
                    .add(Printable.line(event));
        }
    }

    /// The state of the node at the beginning of the window.
    private void before(NodeTimelines lives) {
        for (NodeTimelines.Span span : lives.spans()) {
            if (span.fromNanos() < window.fromNanos() && window.fromNanos() < span.toNanos()) {
                boolean down =
                        List.of(NodeTimelines.GOING_DOWN, NodeTimelines.DOWN).contains(span.role());
                String was = down ? span.role() : role(span.role(), span.term());
                add(window.fromNanos(), lives.node(), "(" + was + ")");
            }
        }
    }

    private void events(NodeStreams stream, long originNanos) {
        Map<Long, List<NodeEvent>> byMilli =
                stream.events().stream()
                        .collect(groupingBy(it -> Math.floorDiv(it.nanos() - originNanos, MILLI)));
        for (List<NodeEvent> events : byMilli.values()) {
            events.stream()
                    .filter(event -> isNews(event, events))
                    .forEach(it -> add(it.nanos() - originNanos, stream.node(), words(it)));
        }
    }

    /// A term that another cell of the row has is none.
    private static boolean isNews(NodeEvent event, List<NodeEvent> events) {
        return !(event instanceof NodeEvent.Term term)
                || events.stream()
                        .filter(other -> !(other instanceof NodeEvent.Term))
                        .noneMatch(other -> other.currentTerm() == term.term());
    }

    private static String words(NodeEvent event) {
        return switch (event) {
            case NodeEvent.Started s ->
                    "life " + s.incarnation() + ": t" + s.term() + ", log " + s.lastIndex();
            case NodeEvent.Role r ->
                    role(r.role(), r.term())
                            + (r.leader() == null || r.leads() ? "" : " of " + r.leader());
            case NodeEvent.Vote v ->
                    (v.vote() == null ? "no vote" : "votes " + v.vote()) + " t" + v.term();
            case NodeEvent.Term t -> "t" + t.term();
            case NodeEvent.Configuration c -> "members " + c.members();
            case NodeEvent.Stopped ignored -> "stopped";
        };
    }

    /// The leader is in capitals.
    private static String role(String role, long term) {
        return (role.equals(NodeEvent.Role.LEADER) ? "LEADER" : role) + " t" + term;
    }

    private void done(Timeline timeline) {
        for (Timeline.Phase phase : timeline.phases()) {
            add(phase.fromNanos(), ACROSS, "phase " + phase.name());
        }
        for (Timeline.Failure failure : timeline.failures()) {
            add(failure.atNanos(), ACROSS, failure.words());
        }
        for (Timeline.Strike strike : timeline.strikes()) {
            String name = strike.label() + ", " + strike.fault();
            String where = strike.where().isEmpty() ? "" : ": " + strike.where();
            if (strike.skipped() != null) {
                add(strike.fromNanos(), ACROSS, name + ": skipped, " + strike.skipped());
                continue;
            }
            add(strike.fromNanos(), ACROSS, name + where + " (" + strike.effect() + ")");
            if (strike.toNanos() < timeline.endNanos()) {
                add(strike.toNanos(), ACROSS, name + ": healed");
            }
            // A node cannot record these events itself.
            boolean isPause = strike.effects().hasOnly(StrikeEffect.PAUSES);
            if (isPause || strike.effects().hasOnly(StrikeEffect.KILLS, StrikeEffect.STAYS_DOWN)) {
                for (String node : nodes) {
                    strike.stepsAt(node)
                            .forEach(step ->
                                    add(
                                            strike.steps().size() > 1
                                                    ? step.inForceNanos()
                                                    : strike.fromNanos(),
                                            node,
                                            isPause ? "PAUSED" : "KILLED"));
                }
            }
        }
    }

    // --- The table

    private String print() {
        if (rows.isEmpty()) {
            return "nothing happened to any node in this window\n";
        }
        paragraph("", LEGEND);
        int width = nodes.isEmpty() ? 0 : (columns - TIME) / nodes.size() - GAP.length();
        if (width >= NARROWEST) {
            text.append('\n');
            int used = Math.min(width, widestCell());
            line(" ".repeat(TIME - 4) + "time", nodes.stream().map(Printable::line), used);
            rows.forEach((milli, row) -> sideBySide(time(milli), row, used));
        } else {
            int needed = TIME + nodes.size() * (NARROWEST + GAP.length());
            String why =
                    "%s nodes side by side need %s columns, and there are %s: a line for each event instead."
                            .formatted(nodes.size(), needed, columns);
            paragraph("", why);
            text.append('\n');
            rows.forEach((milli, row) -> belowEachOther(time(milli) + GAP, row));
        }
        return text.toString();
    }

    private static Set<String> cell(Map<String, Set<String>> row, String column) {
        return row.getOrDefault(column, Set.of());
    }

    private int widestCell() {
        return rows.values().stream()
                .flatMap(row -> nodes.stream().flatMap(node -> cell(row, node).stream()))
                .mapToInt(String::length)
                .reduce(NARROWEST, Math::max);
    }

    private void sideBySide(String time, Map<String, Set<String>> row, int width) {
        String before = time;
        for (String line : cell(row, ACROSS)) {
            paragraph(before + GAP, "── " + line);
            before = " ".repeat(TIME);
        }
        List<List<String>> cells = new ArrayList<>();
        for (String node : nodes) {
            cells.add(cell(row, node).stream().flatMap(it -> wrapped(it, width)).toList());
        }
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        for (int i = 0; i < height; i++) {
            int at = i;
            line(before, cells.stream().map(it -> at < it.size() ? it.get(at) : ""), width);
            before = " ".repeat(TIME);
        }
    }

    private void line(String time, Stream<String> cells, int width) {
        String line =
                cells.map(("%-" + width + "s")::formatted).collect(joining(GAP, time + GAP, ""));
        text.append(line.stripTrailing()).append('\n');
    }

    private void belowEachOther(String label, Map<String, Set<String>> row) {
        cell(row, ACROSS).forEach(line -> paragraph(label, "── " + line));
        for (String node : nodes) {
            cell(row, node).forEach(it -> paragraph(label + Printable.line(node) + GAP, it));
        }
    }

    private static String time(long milli) {
        return String.format(Locale.ROOT, "%" + TIME + ".3f", milli / 1e3);
    }

    /// Text that does not fit beside the label continues below its first word.
    private void paragraph(String label, String words) {
        String next = "\n" + " ".repeat(label.length());
        text.append(wrapped(words, columns - label.length()).collect(joining(next, label, "\n")));
    }

    /// Breaks the text between words; a word that is too long is broken where necessary.
    private static Stream<String> wrapped(String text, int width) {
        return Pattern.compile("(?s).{1,%1$s}( |\\z)|.{%1$s}".formatted(width))
                .matcher(text)
                .results()
                .map(line -> line.group().stripTrailing());
    }
}
