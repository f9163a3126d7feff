package dev.ordeal.search.guided;

import static dev.ordeal.checker.history.Outcome.OK;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.failure.FailureOutput;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.search.Try;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.session.ExitCode;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Finds the evidence for `Excuse.SIZE_REFUSED` in a try. A system that refuses every long value makes no progress, so that check may be
/// violated. Wrong data and a crash are findings at any size.
final class SizeRefusal {
    /// Errors that are no refusal of a size. Silence may be a hang that the size has caused.
    private static final Pattern NO_REFUSAL =
            Pattern.compile("(?i)timed?[ -]?out|no answer|deadline|leader|not sent");

    private SizeRefusal() {}

    /// Returns the error with which a request was refused or the client failed; empty if there is none, or if the try shows a bug.
    static Optional<String> findIn(Try done) {
        Outcome outcome = done.outcome();
        boolean showsBug =
                outcome.judgement().violated().stream()
                        .anyMatch(finding ->
                                done.plan().roleOf(finding.check()) != CheckRole.PROGRESS);
        if (showsBug || done.result() == ExitCode.VALID || done.wasCancelled()) {
            return Optional.empty();
        }
        return findError(outcome.history())
                .or(() -> findFailureOfClient(outcome))
                .or(() -> findErrorBeforeLoad(outcome));
    }

    private static Optional<String> findError(History history) {
        return IntStream.range(0, history.size())
                .filter(i -> isRefusal(history, i))
                .mapToObj(i -> history.f(i) + " got " + Printable.line(errorOf(history, i)))
                .findFirst();
    }

    /// A compare-and-set that has found another value was served.
    private static boolean isRefusal(History history, int operation) {
        return history.outcome(operation) != OK
                && !history.observed(operation)
                && !NO_REFUSAL.matcher(errorOf(history, operation)).find();
    }

    private static String errorOf(History history, int operation) {
        return Objects.requireNonNullElse(history.error(operation), "an error without a text");
    }

    /// Finds a refusal of the requests that wait for the cluster to serve. These are not in the history, but the reason for the end of
    /// the run lists each node's last error after its first colon.
    private static Optional<String> findErrorBeforeLoad(Outcome outcome) {
        return Stream.ofNullable(outcome.cut())
                .filter(cut -> cut.cause() == Outcome.Cause.UNANSWERED)
                .map(cut -> cut.reason().substring(cut.reason().indexOf(':') + 1).strip())
                .flatMap(errors -> Stream.of(errors.split("; ", -1)))
                .filter(error -> error.contains(": ") && !NO_REFUSAL.matcher(error).find())
                .findFirst();
    }

    private static Optional<String> findFailureOfClient(Outcome outcome) {
        return Optional.ofNullable(outcome.cut())
                .filter(cut -> cut.cause() == Outcome.Cause.FAILED)
                .map(Outcome.Cut::reason)
                .filter(reason -> !FailureOutput.quotesMemoryError(reason));
    }
}
