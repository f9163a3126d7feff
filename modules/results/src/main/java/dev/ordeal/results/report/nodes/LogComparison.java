package dev.ordeal.results.report.nodes;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeEvent;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.TextTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What the nodes applied, side by side, for a violation of the check `commit`. It begins at the first index where their records differ,
/// or at the evidence if they all agree, and has each index that the headline names.
///
/// @param heads one for each column; nodes with equal entries share one
public record LogComparison(String caption, List<String> heads, List<Row> rows) {
    public static final String HEADING = "The logs side by side";

    private static final int MAX_ROWS = 5;
    private static final int MAX_ENTRY = 60;

    /// @param isNamed whether the headline or the caption names its index
    record Row(long index, boolean isNamed, boolean differs, List<Cell> cells) {}

    /// @param entry the command and its effect
    /// @param term with its leader; empty if neither is known
    /// @param client what the client was told; empty for an entry that no operation asked for
    record Cell(String entry, String term, String client) {
        static final Cell NONE = new Cell("–", "", "");

        String inWords() {
            return Stream.of(entry, term, client)
                    .filter(part -> !part.isEmpty())
                    .collect(joining("; "));
        }
    }

    /// Empty unless the check `commit` is violated, and either is the chosen violation or has found logs that differ.
    public static Optional<LogComparison> of(
            RunData run, Judgement judgement, ChosenViolation chosen) {
        if (judgement.violated().stream().noneMatch(Finding::isAboutCommits)) {
            return Optional.empty();
        }
        List<NodeStreams> nodes = run.nodesOrLogged();
        SortedSet<Long> named =
                chosen.finding.isAboutCommits() ? chosen.named.indexes() : new TreeSet<>();
        Divergence first = Divergence.first(nodes).orElse(null);
        if (first != null) {
            named.add(first.index());
            String caption = "The nodes' records first differ at index " + first.index() + ".";
            return Optional.of(
                    new Window(run, nodes, first.index(), named, first.hasSameEntry())
                            .table(caption));
        }
        return indexOf(run, nodes, chosen)
                .filter(index -> chosen.finding.isAboutCommits())
                .map(index ->
                        new Window(run, nodes, index, named, false)
                                .table(
                                        "The nodes agree on every index that they applied. These entries are nearest to the evidence."));
    }

    /// A write that no node applied has no index. It would have followed the last entry that was applied before its call.
    private static Optional<Long> indexOf(
            RunData run, List<NodeStreams> nodes, ChosenViolation chosen) {
        long named =
                chosen.nodeFacts.stream()
                        .mapToLong(NodeFact::index)
                        .filter(index -> index > 0)
                        .min()
                        .orElse(0);
        return nodes.stream()
                .flatMap(node -> node.applied().stream())
                .filter(entry ->
                        named > 0
                                ? entry.index() <= named
                                : entry.nanos() - run.originNanos <= chosen.sinceNanos())
                .map(Applied::index)
                .max(Long::compare);
    }

    public List<String> columns() {
        return Stream.concat(Stream.of("index"), heads.stream()).toList();
    }

    /// The rows with one text for each column.
    public List<List<String>> texts() {
        return rows.stream().map(row -> texts(label(row), row, Cell::inWords)).toList();
    }

    /// For a terminal, with two lines for each index. Named rows are never left out.
    public List<String> lines(int maxRows) {
        List<List<String>> table = new ArrayList<>(List.of(columns()));
        long room = maxRows - rows.stream().filter(Row::isNamed).count();
        for (Row row : rows) {
            if (!row.isNamed && room-- <= 0) {
                continue;
            }
            table.add(texts(label(row), row, Cell::entry));
            table.add(
                    texts("", row, cell -> "  " + new Cell("", cell.term, cell.client).inWords()));
        }
        return Stream.concat(Stream.of(caption), TextTable.align("  ", table).stream()).toList();
    }

    private static String label(Row row) {
        return row.index + (row.differs ? " ≠" : "");
    }

    private static List<String> texts(String label, Row row, Function<Cell, String> text) {
        return Stream.concat(Stream.of(label), row.cells.stream().map(text)).toList();
    }

    /// Reads a few indexes of each log.
    ///
    /// @param showsStates whether the entries alone would not show the difference
    private record Window(
            RunData run,
            List<NodeStreams> nodes,
            long firstIndex,
            Set<Long> named,
            boolean showsStates) {
        LogComparison table(String caption) {
            Map<String, Map<Long, Applied>> logs = new LinkedHashMap<>();
            nodes.forEach(node -> addLogs(node, logs));
            List<Long> indexes =
                    Stream.concat(
                                    named.stream(),
                                    logs.values().stream().flatMap(log -> log.keySet().stream()))
                            .distinct()
                            .sorted()
                            .toList();

            Map<List<Cell>, String> columns = new LinkedHashMap<>();
            logs.forEach((name, log) ->
                    columns.merge(
                            indexes.stream().map(log::get).map(this::cell).toList(),
                            name,
                            (one, other) -> one + ", " + other));
            List<Row> rows = new ArrayList<>();
            for (long index : indexes) {
                List<Applied> records =
                        logs.values().stream()
                                .map(log -> log.get(index))
                                .filter(Objects::nonNull)
                                .toList();
                rows.add(
                        new Row(
                                index,
                                named.contains(index),
                                records.stream()
                                        .anyMatch(record -> differ(records.getFirst(), record)),
                                columns.keySet().stream()
                                        .map(cells -> cells.get(rows.size()))
                                        .toList()));
            }
            return new LogComparison(caption, List.copyOf(columns.values()), rows);
        }

        /// A node that contradicts its own records, usually after a restart, gets a further column.
        private void addLogs(NodeStreams node, Map<String, Map<Long, Applied>> logs) {
            Map<Long, Applied> log = new HashMap<>();
            logs.put(node.node(), log);
            for (Applied record : node.applied()) {
                boolean isNear =
                        record.index() >= firstIndex && record.index() < firstIndex + MAX_ROWS;
                if (!isNear && !named.contains(record.index())) {
                    continue;
                }
                if (differ(log.getOrDefault(record.index(), record), record)) {
                    log = new HashMap<>();
                    logs.put(node.node() + " from " + Descriptions.at(run.recorded(record)), log);
                }
                log.putIfAbsent(record.index(), record);
            }
        }

        private boolean differ(Applied one, Applied other) {
            return Divergence.of(one, other)
                    .filter(pair ->
                            showsStates || !pair.hasSameEntry() || one.applied() != other.applied())
                    .isPresent();
        }

        private Cell cell(@Nullable Applied record) {
            if (record == null) {
                return Cell.NONE;
            }
            String reason = record.result() == null ? "" : " (" + record.result() + ")";
            String entry =
                    Descriptions.cut(
                                    Printable.line(Secrets.KNOWN.masked(record.entry().request())),
                                    MAX_ENTRY)
                            + (record.applied() || record.isSnapshot()
                                    ? ""
                                    : ", no effect" + reason)
                            + (showsStates && record.digest() != null
                                    ? ", state " + record.digest()
                                    : "");
            return new Cell(entry, origin(record), client(record));
        }

        /// Without the leader of the entry's term, the next best hint is who led when the node applied it.
        private String origin(Applied record) {
            String term = record.hasTerm() ? "term " + record.term() : "";
            String leaders = record.hasTerm() ? leaders(record.term()) : "";
            if (!leaders.isEmpty()) {
                return term + ", led by " + leaders;
            }
            return new NodeStates(run)
                    .leaderFor(record.node(), run.recorded(record))
                    .map(leader ->
                            (term.isEmpty() ? "" : term + ", ")
                                    + "applied when "
                                    + leader
                                    + " was last known to lead")
                    .orElse(term);
        }

        private String leaders(long term) {
            return nodes.stream()
                    .filter(node ->
                            node.events().stream()
                                    .anyMatch(event ->
                                            event instanceof NodeEvent.Role role
                                                    && role.leads()
                                                    && role.term() == term))
                    .map(NodeStreams::node)
                    .collect(joining(" and "));
        }

        private String client(Applied record) {
            return run.entries
                    .operationOf(record)
                    .map(Operation::index)
                    .map(operation -> {
                        String when = Descriptions.at(run.history().lastNanos(operation));
                        return "#"
                                + operation
                                + switch (run.history().outcome(operation)) {
                                    case OK -> " acknowledged at " + when;
                                    case FAILED -> " failed at " + when;
                                    case UNKNOWN -> " not acknowledged";
                                };
                    })
                    .orElse("");
        }
    }
}
