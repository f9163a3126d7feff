package dev.ordeal.results.report.nodes;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.Access;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import dev.ordeal.results.report.words.TextTable;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The nodes' side of a violation in a replicated system: their states, where the writes of the evidence are in their
/// logs, and the lines that led there.
///
/// @param states in the order of time
/// @param entries a sentence for each place that a write has in the replicated log, and then for each missing write
public record NodeReport(List<Row> states, List<String> entries, LogExcerpt excerpt) {
    public static final String HEADING = "The nodes in the evidence";

    private static final int MAX_WRITES = 3;
    private static final int MAX_PLACES = 2;

    record Row(String time, String node, String occasion, String state) {}

    /// Empty if the record says nothing about the nodes.
    public static Optional<NodeReport> of(RunData run, ChosenViolation violation) {
        List<NodeMoment> moments = NodeMoment.allOf(run, violation);
        if (moments.isEmpty()) {
            moments =
                    run.nodeNames().stream()
                            .map(node -> NodeMoment.at(node, violation.atNanos))
                            .toList();
        }
        List<Row> states =
                Stream.concat(moments.stream(), NodeMoment.ofLeaders(run, moments).stream())
                        .sorted(Comparator.comparingLong(NodeMoment::fromNanos))
                        .map(moment -> row(run, moment))
                        .filter(row -> !row.state.isEmpty())
                        .distinct()
                        .toList();
        List<Operation> writes =
                violation.withWriters().stream()
                        .filter(operation -> !Access.sent(operation).isEmpty())
                        .sorted(Comparator.comparingInt(Operation::index).reversed())
                        .limit(MAX_WRITES)
                        .toList();
        List<String> entries =
                writes.reversed().stream()
                        .sorted(Comparator.comparing(run.entries::lacksAcknowledged))
                        .flatMap(write -> places(run, write))
                        .toList();
        LogExcerpt excerpt = new ExcerptChoice(run, violation, moments, writes).choose();
        return states.isEmpty() && excerpt.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(new NodeReport(states, entries, excerpt));
    }

    private static Row row(RunData run, NodeMoment moment) {
        NodeStates states = new NodeStates(run);
        String state =
                states.at(moment.node(), moment.fromNanos())
                        .until(states.at(moment.node(), moment.toNanos()));
        NodeFact fact = moment.fact();
        return new Row(
                fact == null ? Descriptions.at(moment.fromNanos()) : run.timeOf(fact),
                moment.node(),
                moment.occasion(),
                Printable.line(state));
    }

    private static Stream<String> places(RunData run, Operation write) {
        if (run.entries.lacksAcknowledged(write)) {
            return Stream.of(
                    Descriptions.named(write)
                            + " was acknowledged, but no node recorded that it applied it");
        }
        Map<String, Map<String, String>> nodesByPlace = new LinkedHashMap<>();
        for (Applied record : run.entries.of(write)) {
            String place =
                    "index "
                            + record.index()
                            + (record.hasTerm() ? " of term " + record.term() : "")
                            + (record.applied() ? "" : " without effect");
            nodesByPlace
                    .computeIfAbsent(place, first -> new LinkedHashMap<>())
                    .putIfAbsent(
                            record.node(),
                            record.node() + " at " + run.timeOf(NodeFact.of(record, "")));
        }
        return nodesByPlace.entrySet().stream()
                .limit(MAX_PLACES)
                .map(place ->
                        "%s was applied as %s: %s"
                                .formatted(
                                        Descriptions.named(write),
                                        place.getKey(),
                                        String.join(", ", place.getValue().values())));
    }

    public List<String> stateLines() {
        return lines(states, entries);
    }

    /// For the first screen: only the last state of each node, and the last sentence.
    public List<String> briefStateLines() {
        Set<String> nodes = new HashSet<>();
        return lines(
                states.reversed().stream().filter(row -> nodes.add(row.node)).toList().reversed(),
                Lists.first(entries.reversed(), 1));
    }

    private static List<String> lines(List<Row> rows, List<String> sentences) {
        List<List<String>> table =
                rows.stream()
                        .map(row ->
                                List.of(
                                        row.time,
                                        (row.node + " " + row.occasion).strip() + ":",
                                        row.state))
                        .toList();
        return Stream.concat(
                        TextTable.align("  ", table).stream(), sentences.stream().map("  "::concat))
                .toList();
    }
}
