package dev.ordeal.results.report;

import static dev.ordeal.results.report.Descriptions.at;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// How an application stopped answering. The evidence has only the last attempts, which may come an hour after the first.
///
/// @param failures the operations of one kind since the last one that succeeded
/// @param interrupted the last operation before the last fault before them, if there was one
record FailureStreak(List<Operation> failures, List<Operation> interrupted) {
    /// Empty unless the violation is a lack of progress.
    static Optional<FailureStreak> of(ReportedRun run, FirstViolation violation) {
        if (!run.isApplication()
                || violation.operations.isEmpty()
                || CheckRole.ofBuiltIn(violation.findings.getFirst().check())
                        != CheckRole.PROGRESS) {
            return Optional.empty();
        }
        Operation named = violation.operations.getFirst();
        List<Operation> ofKind =
                run.history().operations().stream()
                        .filter(operation -> operation.f().equals(named.f()))
                        .toList();
        List<Operation> failures = sinceLastSuccess(ofKind);
        if (!failures.contains(named)) {
            failures =
                    sinceLastSuccess(
                            ofKind.stream()
                                    .filter(other -> Objects.equals(other.key(), named.key()))
                                    .toList());
        }
        return failures.isEmpty()
                ? Optional.empty()
                : Optional.of(new FailureStreak(failures, interrupted(run, failures.getFirst())));
    }

    private static List<Operation> sinceLastSuccess(List<Operation> operations) {
        return operations.reversed().stream()
                .takeWhile(operation -> operation.outcome() != Outcome.OK)
                .toList()
                .reversed();
    }

    private static List<Operation> interrupted(ReportedRun run, Operation firstFailure) {
        return run.timeline.struck().reversed().stream()
                .filter(strike -> strike.fromNanos() <= firstFailure.invokedNanos())
                .limit(1)
                .flatMap(strike ->
                        run.history().operations().stream()
                                .filter(operation ->
                                        operation.invokedNanos() <= strike.fromNanos()))
                .max(Comparator.comparingInt(Operation::index))
                .stream()
                .toList();
    }

    /// Two that show how it began. The first failure may be the one that the fault itself caused.
    List<Operation> operations() {
        return Stream.concat(interrupted.stream(), failures.stream()).distinct().limit(2).toList();
    }

    String sentence() {
        Operation first = failures.getFirst();
        return "From #%s at %s on, no %s%s succeeded, in %s."
                .formatted(
                        first.index(),
                        at(first.invokedNanos()),
                        Descriptions.code(first.f()),
                        first.key() != null
                                        && failures.stream()
                                                .allMatch(other ->
                                                        Objects.equals(other.key(), first.key()))
                                ? " of " + Descriptions.value(first.key())
                                : "",
                        Descriptions.plural(failures.size(), "attempt"));
    }
}
