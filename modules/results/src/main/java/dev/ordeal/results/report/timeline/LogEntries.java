package dev.ordeal.results.report.timeline;

import dev.ordeal.checker.commit.Applied;
import dev.ordeal.checker.commit.LoggedWrites;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.RunDirectory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Matches the entries that the nodes applied with the operations that asked for them.
///
/// @param logged null if the nodes keep their own records, which name the commands
public record LogEntries(History history, List<NodeStreams> nodes, @Nullable LoggedWrites logged) {
    private static final int NEARBY = 100;

    public static LogEntries recorded(History history, List<NodeStreams> nodes) {
        return new LogEntries(history, nodes, null);
    }

    public static LogEntries logged(History history, RunDirectory directory, long originNanos) {
        List<NodeStreams> nodes = new ArrayList<>();
        for (String name : directory.nodeNames()) {
            try {
                nodes.add(NodeStreams.readLogged(name, directory.node(name)));
            } catch (HistoryFormatException damaged) {
                // The check of the record names it.
            }
        }
        // Other services of a project have no such lines.
        nodes.removeIf(node ->
                node.applied().isEmpty()
                        && node.events().stream().allMatch(event -> event.currentTerm() < 0));
        return new LogEntries(
                history,
                nodes,
                nodes.isEmpty() ? null : new LoggedWrites(history, nodes, originNanos));
    }

    /// A client may have sent its command again, and the last attempt has the final answer.
    public Optional<Operation> operationOf(Applied record) {
        String id = idOf(record);
        return IntStream.range(0, history.size())
                .filter(index -> id != null && id.equals(idOf(index)))
                .boxed()
                .max(Integer::compare)
                .map(history::operation);
    }

    /// The operations whose entries these facts are about.
    public List<Operation> operationsOf(List<NodeFact> facts) {
        return facts.stream()
                .filter(fact -> fact.index() > 0 && fact.line() != null)
                .flatMap(fact ->
                        records()
                                .filter(record -> NodeFact.of(record, fact.what()).equals(fact))
                                .limit(1))
                .flatMap(record -> operationOf(record).stream())
                .distinct()
                .toList();
    }

    /// The records of all nodes that applied an operation, in the order of time.
    public List<Applied> of(Operation operation) {
        return records()
                .filter(askedBy(operation))
                .sorted(Comparator.comparingLong(Applied::nanos))
                .toList();
    }

    /// Whether a write was acknowledged but has no record, although a nearby one of its kind has.
    public boolean lacksAcknowledged(Operation write) {
        return write.outcome() == Outcome.OK
                && idOf(write.index()) != null
                && records().noneMatch(askedBy(write))
                && IntStream.range(
                                Math.max(0, write.index() - NEARBY),
                                Math.min(history.size(), write.index() + NEARBY))
                        .mapToObj(history::operation)
                        .filter(other ->
                                other.outcome() == Outcome.OK && other.f().equals(write.f()))
                        .anyMatch(other -> records().anyMatch(askedBy(other)));
    }

    public Stream<Applied> records() {
        return nodes.stream().flatMap(node -> node.applied().stream());
    }

    private Predicate<Applied> askedBy(Operation operation) {
        String id = idOf(operation.index());
        return record -> id != null && id.equals(idOf(record));
    }

    private @Nullable String idOf(int operation) {
        return logged == null ? history.command(operation) : logged.idOfOperation(operation);
    }

    private @Nullable String idOf(Applied record) {
        return logged == null ? record.command() : logged.idAtAnyIndex(record);
    }
}
