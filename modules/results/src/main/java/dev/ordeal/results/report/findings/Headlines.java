package dev.ordeal.results.report.findings;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Improves the sentences of a judgement with what the judge does not read: messages and logs. Verdicts and the kinds of evidence stay,
/// because the id of a bug must not depend on whether its run was recorded. Doing it twice changes nothing more.
public record Headlines(RunData run) {
    private static final String STALE = Signature.STALE_READ;
    private static final String LOST = Signature.LOST_WRITE;
    private static final String FAILED_WITH = " failed with ";

    public Judgement improved(Judgement judgement) {
        return new Judgement(
                judgement.findings().stream()
                        .map(finding ->
                                new Finding(
                                        finding.check(),
                                        improved(finding),
                                        finding.rules(),
                                        finding.details()))
                        .toList());
    }

    private Verdict improved(Finding finding) {
        return switch (finding.verdict()) {
            case Verdict.Valid valid -> valid;
            case Verdict.Undecided undecided ->
                    finding.isAboutAPromise()
                            ? undecided
                            : new Verdict.Undecided(
                                    withErrorOfLoad(undecided.sentence()), undecided.progress());
            case Verdict.Violated violated -> improved(finding.check(), violated);
        };
    }

    private Verdict improved(String check, Verdict.Violated violated) {
        List<Evidence> pieces = new ArrayList<>(violated.evidence());
        Evidence first = pieces.getFirst();
        List<Operation> operations =
                first.operations().stream().sorted().map(run.history()::operation).toList();
        String sentence = violated.sentence();
        if (check.equals("linearizable register")
                && operations.size() > 1
                && first.sentence().startsWith(first.kind())) {
            String renamed =
                    anomaly(first.kind(), operations)
                            + first.sentence().substring(first.kind().length());
            sentence = sentence.replace(first.sentence(), renamed);
            pieces.set(
                    0,
                    new Evidence(
                            first.kind(),
                            renamed,
                            first.operations(),
                            first.nodeFacts(),
                            first.unknownOutcomes(),
                            first.steps()));
        }
        return new Verdict.Violated(
                Set.of(CheckRole.TESTS, CheckRole.INTERNAL).contains(CheckRole.ofBuiltIn(check))
                        ? sentence
                        : withError(sentence, operations),
                pieces);
    }

    private String withError(String sentence, List<Operation> operations) {
        String subject = operations.size() == 1 ? "; the operation" : "; the operations";
        return sentence.contains(subject + FAILED_WITH)
                ? sentence
                : sentence
                        + CommonError.of(run, operations)
                                .map(error -> subject + FAILED_WITH + error)
                                .orElse("");
    }

    /// A run proves nothing if a kind of operation never succeeded. The judge then quotes the response as it came.
    private String withErrorOfLoad(String sentence) {
        String improved = sentence;
        Set<String> kinds = new HashSet<>();
        for (Operation operation : run.history().operations()) {
            String error = operation.error();
            if (error != null
                    && improved.contains(" " + operation.f() + " operations succeeded: " + error)
                    && kinds.add(operation.f())) {
                String quote = " " + operation.f() + " operations succeeded: ";
                String logged =
                        CommonError.logged(run, operation)
                                .filter(line -> !sentence.contains(line))
                                .orElse("");
                improved =
                        improved.replace(
                                quote + error, quote + Descriptions.withoutMarkup(error) + logged);
            }
        }
        return improved;
    }

    /// A history alone cannot tell a value that is gone from one that a node has not heard of.
    private String anomaly(String kind, List<Operation> operations) {
        Operation reader = operations.getLast();
        Operation newer = operations.get(operations.size() - 2);
        if (kind.equals(STALE)
                && new PowerFailures(run).hitAfter(newer, reader.invokedNanos())
                && !isSeenAgain(newer, reader)
                && !new LocalAnswers(run).isLocal(reader)) {
            return LOST;
        }
        if (kind.equals(LOST) && wasOnlyUnheard(newer, reader)) {
            return STALE;
        }
        return kind;
    }

    private boolean isSeenAgain(Operation newer, Operation reader) {
        List<Access> values =
                Access.writes(newer).isEmpty() ? Access.reads(newer) : Access.writes(newer);
        return later(reader)
                .anyMatch(operation -> !Collections.disjoint(Access.reads(operation), values));
    }

    /// Whether the change went through the cluster, and only one other node, on its own, still read the old value.
    private boolean wasOnlyUnheard(Operation newer, Operation reader) {
        LocalAnswers local = new LocalAnswers(run);
        return local.isLocal(reader)
                && !local.isLocal(newer)
                && !Objects.equals(newer.node(), reader.node())
                && local.lastHeard(reader).orElseThrow() < newer.returnedNanos()
                && later(reader)
                        .filter(operation ->
                                !operation.f().equals("write")
                                        && Access.reads(operation).equals(Access.reads(reader)))
                        .allMatch(operation ->
                                Access.writes(operation).isEmpty()
                                        && Objects.equals(operation.node(), reader.node())
                                        && local.isLocal(operation));
    }

    private Stream<Operation> later(Operation first) {
        return IntStream.range(first.index(), run.history().size())
                .mapToObj(run.history()::operation)
                .filter(operation ->
                        operation.outcome() == Outcome.OK
                                && Objects.equals(operation.key(), first.key()));
    }
}
