package dev.ordeal.workloads.triage;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Optional;

/// A bug, with a plan whose run has shown it.
public record Violation(BugId bug, Scenario plan, Judgement judgement) {
    /// Empty if the run does not have the symptom of this bug.
    public static Optional<Violation> of(BugId bug, Scenario plan, Judgement judgement) {
        return bug.isIn(judgement)
                ? Optional.of(new Violation(bug.shownBy(plan), plan, judgement))
                : Optional.empty();
    }

    /// The sentence about this bug, which need not be the first one of its run.
    public String sentence() {
        return evidence().map(Evidence::sentence).orElseGet(() -> finding().verdict().sentence());
    }

    Finding finding() {
        return judgement.violated().stream()
                .filter(finding -> finding.check().equals(bug.check()))
                .findFirst()
                .orElseThrow();
    }

    Optional<Evidence> evidence() {
        return ((Verdict.Violated) finding().verdict())
                .evidence().stream()
                        .filter(evidence ->
                                BugId.symptom(bug.check(), evidence.kind()).equals(bug.symptom()))
                        .findFirst();
    }
}
