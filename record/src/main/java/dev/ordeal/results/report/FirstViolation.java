package dev.ordeal.results.report;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// The violation of a run that was visible first. It is closest to the cause: a node applies a command twice before a client reads it
/// twice.
final class FirstViolation {
    /// All violated checks, in the order in which their violations were visible.
    final List<Finding> findings;

    /// When it was visible.
    final long atNanos;

    /// False if the evidence names nothing that has a time, so that [#atNanos] is only the end of the run.
    final boolean hasMoment;

    /// The operations of its evidence.
    final List<Operation> operations;

    final List<NodeFact> nodeFacts;
    final Writers writers;

    /// @param judgement a violated one
    FirstViolation(ReportedRun run, Judgement judgement) {
        // The checks of an application all read at the end, so their times say nothing, and the
        // headline decides.
        findings =
                run.isApplication()
                        ? judgement.violated()
                        : judgement.violated().stream()
                                .sorted(
                                        Comparator.comparingLong(
                                                finding -> run.visible(first(finding))))
                                .toList();
        long moment = run.visible(first(findings.getFirst()));
        atNanos = moment;
        // Several checks may see the same step.
        List<Evidence> evidence =
                findings.stream()
                        .map(FirstViolation::first)
                        .filter(piece -> run.visible(piece) == moment)
                        .toList();
        operations =
                evidence.stream()
                        .flatMap(piece -> piece.operations().stream())
                        .distinct()
                        .map(run.history()::operation)
                        .toList();
        nodeFacts = evidence.stream().flatMap(piece -> piece.nodeFacts().stream()).toList();
        hasMoment =
                !operations.isEmpty()
                        || !nodeFacts.isEmpty()
                        || findings.getFirst().rules().stream()
                                .noneMatch(rule -> rule.kind() == Rule.Kind.DATA);
        writers = new Writers(run.history(), findings);
    }

    private static Evidence first(Finding finding) {
        return Findings.evidence(finding).getFirst();
    }

    Evidence evidence() {
        return first(findings.getFirst());
    }

    /// The operations of the evidence, then the others that wrote what these read.
    List<Operation> withWriters() {
        Stream<Operation> wrote =
                operations.stream()
                        .flatMap(reader -> writers.sources(reader).stream())
                        .map(Writers.Source::writer);
        return Stream.concat(operations.stream(), wrote).distinct().toList();
    }

    /// Whether the verdict names the value of this operation. A check of the database quotes a row, and does not know who made it.
    boolean quotes(Operation operation) {
        return operation.argument() instanceof String value
                && findings.getFirst().verdict().sentence().contains("\"" + value + "\"");
    }

    /// The operations of the evidence, the latest first; of long evidence only a dozen.
    List<Operation> lastOperations() {
        return operations.stream()
                .sorted(Comparator.comparingInt(Operation::index).reversed())
                .limit(12)
                .toList();
    }

    /// When the first operation of the evidence began; without operations, when the violation was visible.
    long sinceNanos() {
        return operations.stream().mapToLong(Operation::invokedNanos).min().orElse(atNanos);
    }
}
