package dev.ordeal.workloads.regression;

import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.workloads.regression.Retest.Answer;
import dev.ordeal.workloads.search.Search;
import dev.ordeal.workloads.search.Try;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.triage.BugId;
import dev.ordeal.workloads.triage.Confirmed;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Collects the tries of a retest, and decides what they prove.
final class RetestTally {
    private final Regression regression;
    private final long minTries;
    private final Set<String> injectedFaults = new HashSet<>();
    private int tries;
    private int valid;
    private int failuresInARow;
    private String whyNotValid = "";
    private @Nullable String doubt;
    private @Nullable Confirmed expected;
    private @Nullable Confirmed other;

    /// @param minTries if the time ends before this number of tries, they prove nothing
    RetestTally(Regression regression, long minTries) {
        this.regression = regression;
        this.minTries = minTries;
    }

    void count(Try run) {
        tries++;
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
        injectedFaults.addAll(Regression.faultsIn(run.outcome().history()));
    }

    /// @param finding null if a recorded run did not repeat it
    void addViolation(BugId bug, @Nullable Confirmed finding) {
        if (finding == null) {
            doubt =
                    "a try was violated, but that was not reproduced in a new process: "
                            + bug.title();
        } else if (regression.expectedIn(finding.judged().judgement()).isPresent()) {
            expected = finding;
        } else {
            other = finding;
        }
    }

    int tries() {
        return tries;
    }

    boolean isStillThere() {
        return expected != null;
    }

    boolean keepsFailing() {
        return failuresInARow >= Search.MAX_FAILURES;
    }

    /// The check that found the bug, if it no longer judges the plan.
    Optional<String> missingCheck() {
        return Optional.ofNullable(regression.expected())
                .map(BugId::check)
                .filter(check -> !regression.plan().checks().contains(check));
    }

    Retest.Result result(boolean wasInterrupted) {
        if (expected != null) {
            String where = tries == 1 ? "the replay" : "try " + tries;
            return new Retest.Result(
                    Answer.STILL_THERE,
                    tries,
                    "VIOLATED: still there, in " + where + ": " + sentence(expected),
                    Optional.of(expected));
        }
        if (other != null) {
            return new Retest.Result(
                    Answer.OTHER_VIOLATION,
                    tries,
                    "VIOLATED: another violation, not the expected one: " + sentence(other),
                    Optional.of(other));
        }
        Optional<String> why =
                wasInterrupted
                        ? Optional.of("interrupted after " + triesInWords())
                        : whyUndecided();
        return why.isPresent()
                ? new Retest.Result(
                        Answer.COULD_NOT_TELL,
                        tries,
                        "UNDECIDED: could not tell: " + why.get(),
                        Optional.empty())
                : new Retest.Result(
                        Answer.NOT_FOUND,
                        tries,
                        "VALID: not found again in " + triesInWords(),
                        Optional.empty());
    }

    private Optional<String> whyUndecided() {
        if (missingCheck().isPresent()) {
            return missingCheck()
                    .map(check ->
                            "the check \""
                                    + check
                                    + "\" found the bug, but it is ignored or no longer exists");
        }
        if (doubt != null) {
            return Optional.of(doubt);
        }
        if (tries < minTries) {
            return Optional.of(
                    "time ran out after %s, but a verdict needs %s: give it a longer budget"
                            .formatted(triesInWords(), minTries));
        }
        List<String> missing =
                regression.faults().stream()
                        .filter(kind -> !injectedFaults.contains(kind))
                        .toList();
        if (!missing.isEmpty()
                || (injectedFaults.isEmpty()
                        && regression.roles().equals(Roles.UNKNOWN)
                        && !regression.plan().plan().strikes().isEmpty())) {
            return Optional.of(
                    "no try could inject %s: the event or the leader that the plan waits for never came"
                            .formatted(
                                    missing.isEmpty() ? "a fault" : String.join(" or ", missing)));
        }
        // Many variants of a shrunk plan have too few operations to be valid on their own.
        return valid == 0 ? Optional.of("no try tested enough: " + whyNotValid) : Optional.empty();
    }

    private String triesInWords() {
        return tries == 1 ? "1 try" : tries + " tries";
    }

    private static String sentence(Confirmed finding) {
        return Printable.line(finding.violation().sentence());
    }
}
