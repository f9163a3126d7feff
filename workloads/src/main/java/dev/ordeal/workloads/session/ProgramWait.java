package dev.ordeal.workloads.session;

import dev.ordeal.applicationchecks.declared.EarlierResult;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.RunPhase;
import dev.ordeal.nemesis.system.CheckProgram;
import dev.ordeal.workloads.session.CheckOutput.Lateness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides what time means for the answer of a check program. `wait` decides, in a violation or else in the description. Without it the
/// run waits, and the words of a violation can at most make the check undecided.
///
/// @param patience how long after healing work may be late
/// @param decidesByWords whether a violation with such words counts at once, because the record says that its run did not wait for it
record ProgramWait(
        CheckProgram program, Duration patience, EarlierResult earlier, boolean decidesByWords) {
    /// The finding of a program that has passed.
    Finding passed(String sentence) {
        if (earlier.suspicion() == null || program.waits() != null) {
            return finding(new Verdict.Valid(sentence));
        }
        return finding(
                new Verdict.Undecided(
                        "%s (this was gone after waiting: write  %s  if it is unfinished work, or the same with  wait: false  if it must never happen)"
                                .formatted(earlier.suspicion(), line(true))));
    }

    /// The finding for the violations that a program has printed, of which there is at least one.
    Finding violated(Map<Evidence, Lateness> violations, History history) {
        boolean mayHaveExpired = Boolean.FALSE.equals(program.waits()) && earlier.hasPassed();
        List<Evidence> counted =
                violations.keySet().stream()
                        .filter(piece -> !mayHaveExpired || isStated(violations.get(piece)))
                        .toList();
        Optional<Evidence> suspicious =
                violations.keySet().stream()
                        .filter(piece -> violations.get(piece) == Lateness.PROBABLY_PERMANENT)
                        .findFirst();
        if (counted.isEmpty()) {
            return finding(suspicious.map(ProgramWait::unclearIfExpired).orElse(passedAtFirst()));
        }
        LateWork late = new LateWork(history, history.enteredNanos(RunPhase.FINAL), patience);
        Predicate<Evidence> mayBeLate =
                piece -> mayBeLate(Objects.requireNonNull(violations.get(piece)));
        Finding finding = late.finding(program.name(), counted, mayBeLate);
        if (finding.verdict() instanceof Verdict.Violated violated) {
            return earlier.hasPassed() && mayBeLate.test(violated.evidence().getFirst())
                    ? withHintAtExpiry(finding)
                    : finding;
        }
        return suspicious
                .filter(piece -> program.waits() == null)
                .map(piece ->
                        LateWork.pending(
                                program.name(), UndecidedReason.UNCLEAR_IF_LATE, List.of(piece)))
                .orElse(finding);
    }

    private static boolean isStated(@Nullable Lateness lateness) {
        return lateness == Lateness.LATE || lateness == Lateness.PERMANENT;
    }

    private boolean mayBeLate(Lateness lateness) {
        Boolean waits = program.waits();
        return switch (lateness) {
            case LATE -> true;
            case PERMANENT -> false;
            case PROBABLY_LATE -> waits == null || waits;
            case PROBABLY_PERMANENT -> waits == null ? !decidesByWords : waits;
        };
    }

    private Verdict passedAtFirst() {
        return new Verdict.Valid(program.name() + " held soon after healing, and does not wait");
    }

    private static Verdict unclearIfExpired(Evidence piece) {
        return new Verdict.Undecided(
                piece.sentence()
                        + " (the check passed soon after healing: if expired data cannot cause this, print it as JSON with  \"wait\": false)");
    }

    private Finding withHintAtExpiry(Finding finding) {
        return finding.withSentence(
                "%s (the check passed at an earlier read: if data may expire, write  %s)"
                        .formatted(finding.verdict().sentence(), line(false)));
    }

    /// The check as the description must have it.
    private String line(boolean waits) {
        return "%s: {command: [%s], wait: %s}"
                .formatted(program.name(), String.join(", ", program.command()), waits);
    }

    private Finding finding(Verdict verdict) {
        return new Finding(program.name(), verdict, Map.of());
    }
}
