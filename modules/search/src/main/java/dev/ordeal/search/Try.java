package dev.ordeal.search;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import java.util.Optional;
import java.util.stream.Stream;

/// One run of a search.
public record Try(Scenario plan, Outcome outcome) {
    /// Runs a plan, and runs it once more if it fails or an incident keeps it from a verdict, since the cause may be ours or the machine's.
    ///
    /// @throws IllegalStateException if the simulator fails, which is a bug in Ordeal or in the simulated system
    public static Try of(Scenario plan, Executor executor) {
        Try first = once(plan, executor);
        boolean hasFailed =
                first.result() == ExitCode.FAILED
                        && !first.outcome.wasCutBy(Outcome.Cause.UNANSWERED);
        if (!hasFailed && !first.wasDisturbed()) {
            return first;
        }
        Try second = once(plan, executor);
        return second.wasCancelled() && second.result() != ExitCode.VIOLATED ? first : second;
    }

    private static Try once(Scenario plan, Executor executor) {
        try {
            return new Try(plan, executor.run(plan));
        } catch (RuntimeException e) {
            if (plan.spec().cluster() == ClusterKind.SIM) {
                throw new IllegalStateException("seed " + plan.spec().seed() + ": " + e, e);
            }
            return new Try(
                    plan,
                    Outcome.empty(new Outcome.Cut(Outcome.Cause.FAILED, Failure.inOneLine(e))));
        }
    }

    /// A violation counts even if the run did not reach its end.
    public ExitCode result() {
        ExitCode judged = ExitCode.of(outcome.judgement().verdict());
        if (outcome.cut() == null || judged == ExitCode.VIOLATED) {
            return judged;
        }
        return switch (outcome.cut().cause()) {
            case CANCELLED, OVER_LIMIT -> ExitCode.UNDECIDED;
            case NOT_STARTED, UNANSWERED, FAILED -> ExitCode.FAILED;
        };
    }

    /// Whether a failure of its environment has kept it from a verdict.
    public boolean wasDisturbed() {
        return result() == ExitCode.UNDECIDED
                && !wasCancelled()
                && !outcome.judgement().incidents().isEmpty();
    }

    /// Whether the search ended while this try was still running, and healthy.
    public boolean wasCancelled() {
        return outcome.wasCutBy(Outcome.Cause.CANCELLED);
    }

    /// Why this try may hide a violation. No search that has such a try is valid.
    public Optional<String> doubt() {
        if (outcome.cut() != null && !wasCancelled()) {
            return Optional.of(outcome.cut().reason());
        }
        return unanswered(plan, outcome.judgement())
                // Of the checks of a cancelled run, only that of the logs does not need its end.
                .filter(finding ->
                        !wasCancelled() || plan.roleOf(finding.check()) == CheckRole.NODES)
                .map(finding -> finding.verdict().sentence())
                .findFirst();
    }

    /// The checks that got no verdict, and may have missed a violation.
    public static Stream<Finding> unanswered(Scenario plan, Judgement judgement) {
        return judgement.findings().stream()
                .filter(finding ->
                        finding.undecidedReason()
                                .filter(UndecidedReason::mayHideViolation)
                                .isPresent())
                .filter(finding -> !plan.roleOf(finding.check()).isAboutLoad());
    }

    /// Whether it ran to its end, and this check came to a verdict.
    public boolean hasTested(String check) {
        return outcome.cut() == null
                && outcome.judgement().findings().stream()
                        .anyMatch(finding ->
                                finding.check().equals(check)
                                        && finding.undecidedReason().isEmpty());
    }
}
