package dev.ordeal.checker.sufficiency;

import static dev.ordeal.checker.reach.AnswerThresholds.FEW_ANSWERS;
import static dev.ordeal.checker.reach.AnswerThresholds.LOAD_SAMPLE;
import static dev.ordeal.checker.reach.AnswerThresholds.MANY_ANSWERS;
import static dev.ordeal.checker.reach.AnswerThresholds.RECOVERY_NANOS;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.events.FaultPeriods;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.OwnEvent;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.reach.AnswerThresholds;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/// Decides whether the system answered enough of the load to be tested by it. Operations before and after the load do not count. An
/// operation without an answer is *unexplained* unless it overlaps a fault or the recovery from one.
public final class LoadAnswers {
    /// The assumed length of an operation with an unknown outcome, which has no end in the history.
    private static final long UNKNOWN_NANOS = 1_000_000_000L;

    private static final class Counts {
        int tried;
        int succeeded;
        int answered;
        int unexplained;
        long busyNanos;
        long unexplainedNanos;
        String lastError = "";
    }

    private final History history;
    private final FaultPeriods faults;

    /// Whether only the part of the load before a long outage is counted.
    private final boolean endsAtOutage;

    private final Counts all = new Counts();
    private final Map<String, Counts> byKind = new TreeMap<>();

    static LoadAnswers of(RunRecord run) {
        return new LoadAnswers(
                run.history(),
                new FaultPeriods(run.history()),
                run.ownChecks().isEmpty() && CheckRole.areOnlyOfProgress(run.checks()));
    }

    /// @param onlyProgress whether no check looks at the answers, so that a recovery which outlasts the load leaves nothing untested
    private LoadAnswers(History history, FaultPeriods faults, boolean onlyProgress) {
        this.history = history;
        this.faults = faults;
        long began = history.enteredNanos(RunPhase.LOAD);
        long ended = history.enteredNanos(RunPhase.HEAL);
        long countedUntil = onlyProgress ? startOfLongOutage(began, ended).orElse(ended) : ended;
        endsAtOutage = countedUntil < ended;
        for (Operation operation : history.operations()) {
            if (operation.invokedNanos() >= began && operation.invokedNanos() < countedUntil) {
                count(operation, all);
                count(operation, byKind.computeIfAbsent(operation.f(), first -> new Counts()));
            }
        }
    }

    /// The event that says that all answers of the load had the HTTP status 401, 403 or 404. Their operations do not show that if the
    /// description counts these statuses as done.
    public static NemesisEvent allTurnedAway(long timeNanos, long answers) {
        return OwnEvent.TURNED_AWAY.at(timeNanos, Map.of("answers", answers));
    }

    boolean endsAtOutage() {
        return endsAtOutage;
    }

    /// When the fault struck after which nothing was answered until well after healing; empty if there is none, if the load had no answer
    /// before it, or if the system never recovered.
    private OptionalLong startOfLongOutage(long loadNanos, long healedNanos) {
        long lastAnswerNanos = 0;
        boolean hasFailedLate = false;
        for (Operation operation : history.operations()) {
            if (!OperationProgress.isAnswered(history, operation)) {
                hasFailedLate |= operation.invokedNanos() > healedNanos + RECOVERY_NANOS;
            } else if (operation.invokedNanos() < healedNanos) {
                lastAnswerNanos = operation.invokedNanos();
            } else {
                return hasFailedLate && lastAnswerNanos >= loadNanos
                        ? firstFaultAfter(lastAnswerNanos)
                        : OptionalLong.empty();
            }
        }
        return OptionalLong.empty();
    }

    private OptionalLong firstFaultAfter(long nanos) {
        return faults.during(nanos, Long.MAX_VALUE).stream()
                .mapToLong(FaultPeriods.Period::fromNanos)
                .filter(from -> from > nanos)
                .min();
    }

    private void count(Operation operation, Counts counts) {
        long from = operation.invokedNanos();
        long to =
                operation.returnedNanos() == Operation.NEVER
                        ? from + UNKNOWN_NANOS
                        : operation.returnedNanos();
        counts.tried++;
        counts.busyNanos += to - from;
        counts.succeeded += operation.outcome() == Outcome.OK ? 1 : 0;
        if (OperationProgress.isAnswered(history, operation)) {
            counts.answered++;
            return;
        }
        if (operation.error() != null) {
            counts.lastError = ": " + operation.error();
        }
        if (counts.answered < MANY_ANSWERS && faults.during(from - RECOVERY_NANOS, to).isEmpty()) {
            counts.unexplained++;
            counts.unexplainedNanos += to - from;
        }
    }

    /// Why the load tested nothing or too little; empty if it tested enough.
    Optional<String> shortcoming() {
        return shortcoming(/* needsMany= */ true);
    }

    /// The same if the whole load failed, or all operations of one kind.
    Optional<String> totalFailure() {
        return shortcoming(/* needsMany= */ false);
    }

    private Optional<String> shortcoming(boolean needsMany) {
        if (OwnEvent.TURNED_AWAY.isIn(history)) {
            // If most operations failed, a 404 may just mean that no write has succeeded.
            return Optional.of(
                    2 * all.answered < all.tried
                            ? "only %s of the %s operations of the load were answered, each with HTTP 401, 403 or 404, and the others failed%s"
                                    .formatted(all.answered, all.tried, all.lastError)
                            : "every answer of the load was HTTP 401, 403 or 404: check the paths and the credentials");
        }
        int skipped = history.nemesis(LoadEnded.class).mapToInt(LoadEnded::missed).sum();
        if (all.succeeded == 0 && (all.unexplained > 0 || all.tried + skipped >= LOAD_SAMPLE)) {
            return Optional.of(
                    "none of the %s operations of the load succeeded%s"
                            .formatted(all.tried, all.lastError));
        }
        if (needsMany && hardlyAnswered(skipped)) {
            return Optional.of(
                    "the run tested too little, because only %s of the %s operations of the load were answered%s"
                            .formatted(all.answered, all.tried + skipped, all.lastError));
        }
        for (var kind : byKind.entrySet()) {
            Counts counts = kind.getValue();
            if (counts.answered == 0 && counts.unexplained >= LOAD_SAMPLE) {
                return Optional.of(
                        "none of the %s %s operations of the load succeeded%s"
                                .formatted(counts.tried, kind.getKey(), counts.lastError));
            }
        }
        return Optional.empty();
    }

    /// A system that hangs fails few operations, but keeps the clients busy. So the skipped operations are shared out by the clients' time.
    private boolean hardlyAnswered(int skipped) {
        if (endsAtOutage && all.tried < LOAD_SAMPLE) {
            return false;
        }
        double unexplained =
                all.unexplained
                        + (double) skipped * all.unexplainedNanos / Math.max(1, all.busyNanos);
        boolean underATenth = AnswerThresholds.areTooFew(all.answered, unexplained);
        boolean nextToNone =
                all.answered < FEW_ANSWERS && all.tried > LOAD_SAMPLE * Math.max(1, all.answered);
        return underATenth || nextToNone;
    }
}
