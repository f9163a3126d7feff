package dev.ordeal.results.report.findings;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Rule;
import dev.ordeal.checker.commit.Divergence;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.diagnosis.Diagnosis;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.TriageNotes;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.timeline.Timeline;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The one violation that the first screen of a report describes: the piece of evidence that gives the verdict its sentence. The faults,
/// the log lines, the story and `finding.md` all derive from it.
public final class ChosenViolation {
    public final Finding finding;

    /// When its evidence was complete.
    public final long atNanos;

    /// False if the evidence names nothing that has a time, so that [#atNanos] is only the end of the run.
    public final boolean hasMoment;

    /// The operations of its evidence.
    public final List<Operation> operations;

    public final List<NodeFact> nodeFacts;
    public final Writers writers;
    public final NamedInSentence named;

    /// The operations that asked for the entries of the evidence, if it has only lines of logs.
    private final List<Operation> operationsOfEntries;

    /// @param judgement a violated one
    public ChosenViolation(RunData run, Judgement judgement) {
        finding = judgement.violated().getFirst();
        Evidence evidence = evidence();
        atNanos = run.visible(evidence);
        operations =
                evidence.operations().stream().distinct().map(run.history()::operation).toList();
        nodeFacts = evidence.nodeFacts();
        named = new NamedInSentence(run.history(), evidence);
        operationsOfEntries =
                operations.isEmpty() || Divergence.RULES.contains(evidence.rule())
                        ? run.entries.operationsOf(nodeFacts)
                        : List.of();
        hasMoment = !operations.isEmpty() || !nodeFacts.isEmpty() || evidence.atNanos() != null;
        writers = new Writers(run.history(), judgement.violated());
    }

    public Evidence evidence() {
        return Findings.evidence(finding).getFirst();
    }

    /// When the damage was done at the latest. A fault that began later has nothing to do with it.
    public long damagedNanos(RunData run) {
        if (evidence().symptom().equals(Diagnosis.TWO_HOLDERS)) {
            // The release in the evidence only proves that the first holder still had the lock.
            return operations.stream()
                    .filter(operation -> operation.f().equals("acquire"))
                    .mapToLong(operation -> run.history().lastNanos(operation.index()))
                    .max()
                    .orElse(atNanos);
        }

        // The evidence for a lack of progress has only the last attempts. The operation may
        // have stopped working before the first fault.
        List<Timeline.Strike> faults = run.timeline.struck();
        if (CheckRole.ofBuiltIn(finding.check()) != CheckRole.PROGRESS
                || operations.isEmpty()
                || faults.isEmpty()
                || run.isApplication()) {
            return atNanos;
        }
        return run.history().operations().reversed().stream()
                .filter(operation ->
                        operation.f().equals(operations.getFirst().f()) && !operation.hasMismatch())
                .takeWhile(operation -> operation.outcome() != Outcome.OK)
                .mapToLong(run::endOf)
                .filter(nanos -> nanos < faults.getFirst().fromNanos())
                .min()
                .orElse(atNanos);
    }

    /// Whether shrinking has shown that this violation needs each fault of the plan. The shrinker preserves one symptom of one check, and
    /// says nothing about the other violations of its run.
    public boolean needsEachFault(TriageNotes triage) {
        String rule = evidence().rule();
        return triage.minimal()
                && (triage.check() == null || finding.check().equals(triage.check()))
                && (rule.isEmpty()
                        || finding.rules().stream()
                                .limit(1)
                                .map(Rule::name)
                                .allMatch(rule::equals));
    }

    /// The operations of the evidence, then the others that wrote what these read or what its nodes applied.
    public List<Operation> withWriters() {
        Stream<Operation> wrote =
                operations.stream()
                        .flatMap(reader -> writers.sources(reader).stream())
                        .map(Writers.Source::writer);
        return Stream.of(operations.stream(), wrote, operationsOfEntries.stream())
                .flatMap(Function.identity())
                .distinct()
                .toList();
    }

    /// The operations of the evidence, the latest first; of long evidence only a dozen.
    public List<Operation> lastOperations() {
        return operations.stream()
                .sorted(Comparator.comparingInt(Operation::index).reversed())
                .limit(12)
                .toList();
    }

    /// When the first operation of the evidence began; without operations, when the violation was visible.
    public long sinceNanos() {
        return operations.stream().mapToLong(Operation::invokedNanos).min().orElse(atNanos);
    }

    /// The facts that are the evidence itself, including the log of a crash. Log lines beside operations only explain those.
    public List<NodeFact> ownFacts() {
        return nodeFacts.stream()
                .filter(fact -> operations.isEmpty() || !fact.isLogLine())
                .toList();
    }
}
