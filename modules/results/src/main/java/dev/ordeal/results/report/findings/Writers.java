package dev.ordeal.results.report.findings;

import static dev.ordeal.results.report.words.Descriptions.value;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Finds the operations that wrote the values that the evidence of violations reads.
public final class Writers {
    private static final int MAX_SENTENCES = 6;

    private final History history;

    /// The writes of each value that was read, to any key, in the order of their calls.
    private final Map<Object, List<Write>> writes = new HashMap<>();

    private record Write(Operation operation, Access access) {}

    /// Where a value that was read comes from.
    ///
    /// @param words `5 is from #12`
    public record Source(Operation writer, String words) {}

    Writers(History history, List<Finding> violated) {
        this.history = history;
        violated.stream()
                .flatMap(finding -> Findings.evidence(finding).stream())
                .flatMap(piece -> piece.operations().stream())
                .flatMap(reader -> Access.reads(history.operation(reader)).stream())
                .forEach(read -> writes.put(read.value(), new ArrayList<>()));
        for (int i = 0; i < history.size() && !writes.isEmpty(); i++) {
            Operation operation = history.operation(i);
            for (Access access : Access.writes(operation)) {
                List<Write> ofValue = writes.get(access.value());
                if (ofValue != null) {
                    ofValue.add(new Write(operation, access));
                }
            }
        }
    }

    /// A sentence for each value that a piece of evidence reads, and whose writer it lacks.
    public List<String> beside(Evidence piece) {
        return piece.operations().stream()
                .flatMap(reader -> sources(history.operation(reader)).stream())
                .filter(source -> !piece.operations().contains(source.writer.index()))
                .map(Writers::sentence)
                .distinct()
                .limit(MAX_SENTENCES)
                .toList();
    }

    private static String sentence(Source source) {
        Operation writer = source.writer;
        return "%s: %s by process %s%s at %s (%s)"
                .formatted(
                        source.words,
                        Descriptions.what(writer),
                        writer.process(),
                        writer.node() == null ? "" : " on " + writer.node(),
                        Descriptions.at(writer.invokedNanos()),
                        Descriptions.outcome(writer));
    }

    /// A source for each value that the operation read and another one wrote.
    public List<Source> sources(Operation reader) {
        return Access.reads(reader).stream()
                .distinct()
                .flatMap(read -> source(reader, read).stream())
                .toList();
    }

    private Optional<Source> source(Operation reader, Access read) {
        List<Write> ofValue =
                writes.getOrDefault(read.value(), List.of()).stream()
                        .filter(write -> write.access.isElement() == read.isElement())
                        .toList();
        List<Operation> writers =
                ofValue.stream()
                        .filter(write -> Objects.equals(write.access.key(), read.key()))
                        .map(Write::operation)
                        .toList();
        if (writers.isEmpty()) {
            return ofValue.size() == 1 ? ofOtherKey(read, ofValue.getFirst()) : Optional.empty();
        }
        Operation writer = Collections.max(writers, likelihood(reader));
        String words = value(read.value()) + " is from #" + writer.index();
        if (writers.size() > 1) {
            words += " or another of its " + writers.size() + " writers";
        } else if (writer.outcome() == Outcome.FAILED) {
            words += ", which failed";
        }
        return writer.equals(reader) ? Optional.empty() : Optional.of(new Source(writer, words));
    }

    private static Optional<Source> ofOtherKey(Access read, Write write) {
        String words =
                "only #%s wrote %s, and to another key"
                        .formatted(write.operation.index(), value(read.value()));
        return Optional.of(new Source(write.operation, words));
    }

    /// The likeliest writer is the last one that began in time and did not fail.
    private static Comparator<Operation> likelihood(Operation reader) {
        return Comparator.comparing(
                        (Operation writer) -> writer.invokedNanos() <= reader.returnedNanos())
                .thenComparing(writer -> writer.outcome() != Outcome.FAILED)
                .thenComparingInt(Operation::index);
    }
}
