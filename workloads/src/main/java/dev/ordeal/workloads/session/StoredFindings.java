package dev.ordeal.workloads.session;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.results.record.RunDirectory;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Judges a record again without losing what was found before. A check that does not run to its end here keeps its finding from
/// `verdict.json`, with a mark.
public final class StoredFindings {
    /// The key in the details of a kept finding, whose value says why the check was not run.
    private static final String MARK = "notRunAgain";

    private static final String SUFFIX = " (stored finding: the check was not run again)";

    private StoredFindings() {}

    /// The judgement of a stored run, for commands that go on from its violation.
    public static Judgement judge(RunDirectory directory, RunRecord record) {
        return keep(directory, new Judge().judge(record, Bounds.defaults()), false);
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
        if (today.findings().stream().noneMatch(wasNotRun)) {
            return today;
        }
        Map<String, Finding> stored = decidedIn(directory);
        return new Judgement(
                today.findings().stream()
                        .map(finding -> {
                            Finding earlier = stored.get(finding.check());
                            return earlier != null && wasNotRun.test(finding)
                                    ? marked(earlier, finding.verdict().sentence())
                                    : finding;
                        })
                        .toList());
    }

    private static Map<String, Finding> decidedIn(RunDirectory directory) {
        Map<String, Finding> decided = new HashMap<>();
        try {
            VerdictJson.read(directory.verdict()).findings().stream()
                    .filter(finding -> finding.undecidedReason().isEmpty())
                    .forEach(finding -> decided.put(finding.check(), finding));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // A verdict that is missing or damaged has nothing to keep.
        }
        return decided;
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
