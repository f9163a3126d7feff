package dev.ordeal.workloads.session;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.results.record.RunDirectory;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Judges a record again without losing what was found before. A check that does not run to its end here keeps its finding from
/// `verdict.json`, with a mark.
public final class StoredFindings {
    /// The key in the details of a kept finding, whose value says why the check was not run.
    private static final String MARK = "notRunAgain";

    private static final String SUFFIX = " (stored finding: the check was not run again)";

    private StoredFindings() {}

    /// The judgement of a stored run, for commands that go on from its violation.
    public static Judgement judge(RunDirectory directory, RunRecord record) {
        Judgement today = keepAssumptions(directory, new Judge().judge(record, Bounds.defaults()));
        return keep(directory, keepOldVerdict(directory, today), false);
    }

    /// Keeps the stored finding on whether the run has tested enough, if its history has no goal by which to judge that again. An
    /// undecided one is kept too, because it says what the run lacks.
    public static Judgement keepAssumptions(RunDirectory directory, Judgement today) {
        Predicate<Finding> lacksGoal =
                finding -> finding.undecidedReason().equals(Optional.of(UndecidedReason.NO_GOAL));
        return replace(directory, today, lacksGoal, lacksGoal.negate());
    }

    /// Keeps the warnings of a record from before bounds, and its valid findings that today's rules only doubt.
    static Judgement keepOldVerdict(RunDirectory directory, Judgement today) {
        if (!directory.predatesBounds()) {
            return today;
        }
        Map<String, Finding> storedByCheck = readFindings(directory);
        return new Judgement(
                today.findings().stream()
                        .map(finding -> keepOldFinding(finding, storedByCheck.get(finding.check())))
                        .toList());
    }

    private static Finding keepOldFinding(Finding today, @Nullable Finding stored) {
        if (stored == null) {
            return today;
        }
        return today.isUndecidedBecause(UndecidedReason.WEAKENED)
                        && stored.verdict() instanceof Verdict.Valid
                ? marked(
                        stored,
                        "its release did not have this doubt: " + today.verdict().sentence())
                : today.withWarningsOf(stored);
    }

    /// @param wasCutShort whether an interrupt or the time limit ended the judge, so that no undecided check has run to its end
    static Judgement keep(RunDirectory directory, Judgement today, boolean wasCutShort) {
        Predicate<Finding> wasNotRun =
                finding ->
                        finding.undecidedReason()
                                .filter(reason ->
                                        wasCutShort
                                                || reason == UndecidedReason.NOT_RUN
                                                || reason == UndecidedReason.PROGRAM_FAILED)
                                .isPresent();
        return replace(directory, today, wasNotRun, stored -> stored.undecidedReason().isEmpty());
    }

    /// Replaces each finding of a check that was not run by the stored one, if that is worth keeping.
    private static Judgement replace(
            RunDirectory directory,
            Judgement today,
            Predicate<Finding> wasNotRun,
            Predicate<Finding> isWorthKeeping) {
        if (today.findings().stream().noneMatch(wasNotRun)) {
            return today;
        }
        Map<String, Finding> storedByCheck = readFindings(directory);
        return new Judgement(
                today.findings().stream()
                        .map(finding -> {
                            Finding stored = storedByCheck.get(finding.check());
                            return stored != null
                                            && wasNotRun.test(finding)
                                            && isWorthKeeping.test(stored)
                                    ? marked(stored, finding.verdict().sentence())
                                    : finding;
                        })
                        .toList());
    }

    private static Map<String, Finding> readFindings(RunDirectory directory) {
        Map<String, Finding> byCheck = new HashMap<>();
        try {
            VerdictJson.read(directory.verdict())
                    .findings()
                    .forEach(finding -> byCheck.put(finding.check(), finding));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // A verdict that is missing or damaged has nothing to keep.
        }
        return byCheck;
    }

    private static Finding marked(Finding stored, String why) {
        String suffix = stored.details().figures().containsKey(MARK) ? "" : SUFFIX;
        return stored.withSentence(stored.verdict().sentence() + suffix).withFigure(MARK, why);
    }

    /// For each kept finding, why its check was not run.
    static List<String> notes(Judgement judgement) {
        return judgement.findings().stream()
                .filter(finding -> finding.details().figures().containsKey(MARK))
                .map(finding ->
                        "the record keeps its stored finding of %s, %s, because %s"
                                .formatted(
                                        finding.check(),
                                        finding.verdict().label(),
                                        finding.details().figures().get(MARK)))
                .toList();
    }
}
