package dev.ordeal.results.report.findings;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.words.Descriptions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Improves the sentences of a judgement with what the judge does not read: messages and logs. Verdicts and the kinds of evidence stay,
/// because the id of a bug must not depend on whether its run was recorded. Doing it twice changes nothing more.
public record Headlines(RunData run) {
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
        Evidence first = violated.evidence().getFirst();
        List<Operation> operations =
                first.operations().stream().sorted().map(run.history()::operation).toList();
        String sentence = violated.sentence();
        return new Verdict.Violated(
                Set.of(CheckRole.TESTS, CheckRole.INTERNAL).contains(CheckRole.ofBuiltIn(check))
                        ? sentence
                        : withError(sentence, operations),
                violated.evidence());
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
}
