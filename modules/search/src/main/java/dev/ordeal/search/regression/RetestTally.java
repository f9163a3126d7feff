package dev.ordeal.search.regression;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.search.Search;
import dev.ordeal.search.Tally;
import dev.ordeal.search.Tally.Conclusion;
import dev.ordeal.search.Try;
import dev.ordeal.search.regression.Retest.Answer;
import dev.ordeal.search.triage.BugId;
import dev.ordeal.search.triage.Confirmed;
import dev.ordeal.search.triage.Violation;
import dev.ordeal.workloads.session.ExitCode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the tries of a retest for a [Tally], and puts its conclusion into words.
final class RetestTally {
    private final Regression regression;
    private final Tally.Thresholds needed;
    private final Set<String> injectedFaults = new HashSet<>();
    private int tries;
    private int valid;
    private long syscalls;

    /// The tries that tested the expected check, or all checks if none is expected.
    private int tested;

    private int failuresInARow;
    private boolean hasTriedAllPlans;
    private String whyNotValid = "";
    private @Nullable String doubt;
    private @Nullable Confirmed expected;
    private @Nullable Confirmed other;

    /// @param minTries if the time ends before this number of tries, they prove nothing
    RetestTally(Regression regression, long minTries) {
        this.regression = regression;
        // Many variants of a shrunk plan leave the check nothing to compare.
        needed =
                new Tally.Thresholds(minTries, Math.ceilDiv(minTries, 2), 100, OptionalInt.empty());
    }

    void count(Try run) {
        tries++;
        syscalls += run.outcome().trace().syscalls().total();
        failuresInARow = run.result() == ExitCode.FAILED ? failuresInARow + 1 : 0;
        Judgement judgement = run.outcome().judgement();
        if (doubt == null) {
            doubt = run.doubt().map(why -> "try " + tries + " has no verdict: " + why).orElse(null);
        }
        if (run.result() == ExitCode.VALID) {
            valid++;
        } else {
            whyNotValid = judgement.verdict().sentence();
        }
        if (regression.isTestedBy(run)) {
            tested++;
        }
        injectedFaults.addAll(Regression.faultsIn(run.outcome().history()));
    }

    /// @param finding null if a recorded run did not repeat it
    void addViolation(BugId bug, @Nullable Confirmed finding) {
        if (finding == null) {
            doubt =
                    "a try was violated, but that was not reproduced in a new process: "
                            + bug.toSignature().titleWithoutFaults();
        } else if (regression.expectedIn(finding.judged().judgement()).isPresent()) {
            expected = finding;
        } else {
            other = finding;
        }
    }

    void noteAllPlansTried() {
        hasTriedAllPlans = true;
    }

    int tries() {
        return tries;
    }

    boolean isStillThere() {
        return expected != null;
    }

    /// Whether further tries would prove nothing.
    boolean isHopeless() {
        return failuresInARow >= Search.MAX_FAILURES;
    }

    /// The check that found the bug, if it no longer judges the plan.
    Optional<String> missingCheck() {
        return Optional.ofNullable(regression.expected())
                .map(BugId::check)
                .filter(check -> !regression.plan().checks().contains(check));
    }

    Retest.Result result(RetestPlans.Extent extent, boolean wasInterrupted) {
        Optional<String> notExercised = whatWasNotExercised().or(extent::shortfall);
        Conclusion conclusion =
                new Tally()
                        .count(ExitCode.VALID, tested)
                        .count(ExitCode.UNDECIDED, tries - tested)
                        .note(Conclusion.VIOLATION, expected != null || other != null)
                        .note(Conclusion.INTERRUPTED, wasInterrupted)
                        .note(Conclusion.DOUBT, doubt().isPresent())
                        .note(Conclusion.NOT_EXERCISED, notExercised.isPresent())
                        .conclusion(needed);
        return switch (conclusion) {
            case VIOLATION -> violated();
            case INTERRUPTED -> undecided("interrupted after " + triesInWords());
            case BROKEN, DOUBT -> undecided(doubt().orElseThrow());
            case TOO_FEW_TRIES ->
                    undecided(
                            hasTriedAllPlans
                                    ? extent.shortfall()
                                            .orElse(
                                                    "today's program offers no variant of the plan to try")
                                    : "time ran out after %s, but a verdict needs %s: give it a longer budget"
                                            .formatted(triesInWords(), needed.minTries()));
            case TOO_FEW_DECIDED ->
                    undecided(
                            "only %s of %s tested %s, but a verdict needs %s: %s"
                                    .formatted(
                                            tested,
                                            triesInWords(),
                                            checkInWords(),
                                            needed.minDecided(),
                                            whyNotValid));
            case NOT_EXERCISED -> undecided(notExercised.orElseThrow());
            case VALID ->
                    new Retest.Result(
                            Answer.NOT_FOUND,
                            tries,
                            syscalls,
                            "VALID: not found again in "
                                    + triesInWords()
                                    + (tested == tries
                                            ? ""
                                            : ", of which %s tested %s"
                                                    .formatted(tested, checkInWords()))
                                    + extent.words(),
                            Optional.empty());
        };
    }

    private Retest.Result violated() {
        if (expected != null) {
            String where = tries == 1 ? "the replay" : "try " + tries;
            return new Retest.Result(
                    Answer.STILL_THERE,
                    tries,
                    syscalls,
                    "VIOLATED: still there, in "
                            + where
                            + ": "
                            + sentence(expected)
                            + describeWorseDamage(expected.violation()),
                    Optional.of(expected));
        }
        Confirmed found = Objects.requireNonNull(other);
        return new Retest.Result(
                Answer.OTHER_VIOLATION,
                tries,
                syscalls,
                "VIOLATED: another violation, not the expected one: " + sentence(found),
                Optional.of(found));
    }

    /// Returns the end of the verdict that names damaged data, if the expected bug is milder than that; otherwise empty.
    private static String describeWorseDamage(Violation found) {
        return BugId.worst(found.plan(), found.judgement())
                .filter(worst -> worst.severity().harmsData())
                .filter(worst -> worst.severity().isWorseThan(found.bug().severity()))
                .map(worst -> new Violation(worst, found.plan(), found.judgement()).sentence())
                .map("; and worse: "::concat)
                .orElse("");
    }

    private Retest.Result undecided(String why) {
        return new Retest.Result(
                Answer.COULD_NOT_TELL,
                tries,
                syscalls,
                "UNDECIDED: could not tell: " + why,
                Optional.empty());
    }

    private Optional<String> doubt() {
        return missingCheck()
                .map(
                        "the check \"%s\" found the bug, but it is ignored or no longer exists"
                                ::formatted)
                .or(() -> Optional.ofNullable(doubt));
    }

    private Optional<String> whatWasNotExercised() {
        List<String> missing =
                regression.listNeededFaults().stream()
                        .filter(kind -> !injectedFaults.contains(kind))
                        .toList();
        if (!missing.isEmpty()
                || (injectedFaults.isEmpty()
                        && regression.roles().equals(Roles.UNKNOWN)
                        && !regression.plan().strikes().isEmpty())) {
            return Optional.of(
                    "no try could inject %s: the event or the leader that the plan waits for never came"
                            .formatted(
                                    missing.isEmpty() ? "a fault" : String.join(" or ", missing)));
        }
        // Many variants of a shrunk plan have too few operations to be valid on their own.
        return valid == 0 ? Optional.of("no try tested enough: " + whyNotValid) : Optional.empty();
    }

    private String checkInWords() {
        BugId bug = regression.expected();
        return bug == null ? "all checks" : "the check \"" + bug.check() + "\"";
    }

    private String triesInWords() {
        return tries == 1 ? "1 try" : tries + " tries";
    }

    private static String sentence(Confirmed finding) {
        return Printable.line(finding.violation().sentence());
    }
}
