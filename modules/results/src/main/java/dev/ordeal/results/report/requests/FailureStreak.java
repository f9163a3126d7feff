package dev.ordeal.results.report.requests;

import static dev.ordeal.results.report.words.Descriptions.at;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// How an application stopped answering. The evidence has only the last attempts, which may come an hour after the first.
///
/// @param failures the operations of one kind between two that succeeded, or up to the end
/// @param interrupted the last operation before the last fault before them, if there was one
public record FailureStreak(List<Operation> failures, List<Operation> interrupted) {
    private static final String ABOUT_LOCKS =
            "If a connection vanishes within a transaction, the database keeps its locks, unless you set idle_in_transaction_session_timeout in"
                    + " PostgreSQL, idle_transaction_timeout in MariaDB, or wait_timeout in MySQL.";

    /// Empty unless the violation is a lack of progress.
    public static Optional<FailureStreak> of(RunData run, ChosenViolation violation) {
        if (!run.isApplication()
                || violation.operations.isEmpty()
                || CheckRole.ofBuiltIn(violation.finding.check()) != CheckRole.PROGRESS) {
            return Optional.empty();
        }
        Operation named = violation.operations.getFirst();
        List<Operation> ofKind =
                run.history().operations().stream()
                        .filter(operation -> operation.f().equals(named.f()))
                        .toList();
        List<Operation> ofAllKeys = around(named, ofKind);
        List<Operation> ofKey =
                around(
                        named,
                        ofKind.stream()
                                .filter(other -> Objects.equals(other.key(), named.key()))
                                .toList());
        return Stream.of(ofAllKeys, ofKey)
                .filter(failures -> !failures.isEmpty())
                .min(Comparator.comparingInt(failures -> failures.getFirst().index()))
                .map(failures ->
                        new FailureStreak(
                                failures, findLastCallBeforeStrike(run, failures.getFirst())));
    }

    /// The operations between the successes before and after one of them.
    private static List<Operation> around(Operation failure, List<Operation> operations) {
        int first = operations.indexOf(failure);
        while (first > 0 && operations.get(first - 1).outcome() != Outcome.OK) {
            first--;
        }
        return operations.stream()
                .skip(first)
                .takeWhile(operation -> operation.outcome() != Outcome.OK)
                .toList();
    }

    /// Finds the operation that the last strike before the first failure may have interrupted; empty if there is none.
    private static List<Operation> findLastCallBeforeStrike(RunData run, Operation firstFailure) {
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

    /// Whether a fault came before the first failure was over.
    public boolean follows(Traffic traffic, Timeline.Strike strike) {
        RunData run = traffic.run();
        Operation first = failures.getFirst();
        return strike.fromNanos() <= run.endOf(first)
                && !traffic.isAnsweredBefore(first, strike.fromNanos());
    }

    /// Two that show how it began. The first failure may be the one that the fault itself caused.
    List<Operation> operations() {
        return Stream.concat(interrupted.stream(), failures.stream()).distinct().limit(2).toList();
    }

    /// How it began, and where a database may be involved, how to keep it from holding the locks of a client that has vanished.
    List<String> remarks(Traffic traffic) {
        RunData run = traffic.run();
        long workedNanos = workedNanos(run);
        boolean hasVanished =
                run.timeline.struck().stream()
                        .filter(Timeline.Strike::dropsSilently)
                        .anyMatch(strike ->
                                strike.fromNanos() >= workedNanos
                                        && strike.fromNanos() <= run.endOf(failures.getFirst()));
        boolean usesSql =
                traffic.calls().stream()
                        .anyMatch(call ->
                                call.is(RecordedExchange::isSql) && !traffic.isFromClient(call));
        return hasVanished && usesSql ? List.of(sentence(), ABOUT_LOCKS) : List.of(sentence());
    }

    /// When the last operation of the same kind and key began that succeeded. It had recovered from all earlier faults.
    private long workedNanos(RunData run) {
        Operation first = failures.getFirst();
        return run.history().operations().stream()
                .limit(first.index())
                .filter(other ->
                        other.outcome() == Outcome.OK
                                && other.f().equals(first.f())
                                && Objects.equals(other.key(), first.key()))
                .mapToLong(Operation::invokedNanos)
                .max()
                .orElse(0);
    }

    private String sentence() {
        Operation first = failures.getFirst();
        return "From #%s at %s on, no %s%s succeeded."
                .formatted(
                        first.index(),
                        at(first.invokedNanos()),
                        Descriptions.code(first.f()),
                        first.key() != null
                                        && failures.stream()
                                                .allMatch(other ->
                                                        Objects.equals(other.key(), first.key()))
                                ? " of " + Descriptions.value(first.key())
                                : "");
    }
}
