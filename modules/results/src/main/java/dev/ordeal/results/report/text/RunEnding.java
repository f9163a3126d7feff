package dev.ordeal.results.report.text;

import static dev.ordeal.results.report.words.Descriptions.count;
import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.advice.UncheckedErrors;
import dev.ordeal.results.report.data.Figures;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.MistakeTable;
import dev.ordeal.results.report.words.Descriptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The lines before the verdict of a valid or undecided run: what ran, what was not tested, and what limits the verdict. [TextReport]
/// has the full lists, and [BriefReport] describes a violation.
public final class RunEnding {
    private static final int MAX_LINES = 7;
    private static final int MAX_LIMIT_LINES = 3;
    private static final int MIN_MISTAKE_LINES = 2;
    private static final int MAX_MISTAKE_LINES = 5;

    private RunEnding() {}

    /// Returns the lines, with their secrets masked.
    ///
    /// @param remarks the notes that the report has in addition to those of `run`
    public static String of(ReportedRun run, List<String> remarks) {
        Judgement judgement = run.judgement();
        BriefLines lines = new BriefLines(MAX_LINES);
        lines.add(describeLoad(run));
        List<String> doubts = listFurtherDoubts(judgement);
        lines.addSome(doubts, MAX_LIMIT_LINES, "more reason%s for the verdict");
        List<String> limits = Findings.listLimits(judgement);
        boolean needsRoom = !limits.isEmpty() || !doubts.isEmpty();
        addMistakes(
                lines,
                MistakeTable.of(judgement),
                needsRoom ? MIN_MISTAKE_LINES : MAX_MISTAKE_LINES);
        lines.addSome(limits, MAX_LIMIT_LINES, BriefLines.BOUNDS);
        addNotes(lines, run, remarks);
        lines.count(
                (int) Findings.promises(judgement).filter(Finding::isNotExercised).count(),
                "check%s with nothing to compare");
        return lines.toList().stream().map(line -> line + "\n").collect(joining());
    }

    /// Says how many mistakes were tested, and why the others were not.
    public static void addMistakes(BriefLines lines, MistakeTable table, int maxLines) {
        if (table.rows().isEmpty()) {
            return;
        }
        List<String> untested = table.describeUntested();
        lines.add(
                "This test would have caught %s of %s common mistakes%s"
                        .formatted(
                                table.countTested(),
                                table.rows().size(),
                                untested.isEmpty() ? "" : ". Not tested:"));
        lines.addSome(
                untested.stream().map("  "::concat).toList(),
                maxLines,
                "more reason%s why mistakes were not tested");
    }

    /// Formats faults that took effect, as in `8 faults (5 partition, 2 kill, 1 pause)`.
    public static String describeFaults(Map<String, Long> countsByKind) {
        long total = countsByKind.values().stream().mapToLong(Long::longValue).sum();
        if (total == 0) {
            return "no fault";
        }
        return countsByKind.entrySet().stream()
                .filter(kind -> kind.getValue() > 0)
                .sorted(
                        Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                .map(kind -> count(kind.getValue()) + " " + kind.getKey())
                .collect(joining(", ", Plural.of(total, "fault") + " (", ")"));
    }

    private static String describeLoad(ReportedRun run) {
        Figures.Row operations = run.data().figures.all();
        Map<String, Long> faults =
                FaultCounts.of(run.history()).kinds().stream()
                        .collect(
                                Collectors.toMap(
                                        FaultCounts.Kind::kind, kind -> (long) kind.effective()));
        return "%s (%s ok) in %s, under %s"
                .formatted(
                        Plural.of(operations.total(), "operation"),
                        count(operations.count(Outcome.OK)),
                        Descriptions.span(run.history().endNanos()),
                        describeFaults(faults) + describeLongestIsolation(run));
    }

    private static String describeLongestIsolation(ReportedRun run) {
        long nanos = run.judgement().longestIsolationNanos();
        return nanos == 0 ? "" : "; longest isolation " + Descriptions.span(nanos);
    }

    /// Lists the reasons for an undecided verdict, apart from the one in its sentence.
    private static List<String> listFurtherDoubts(Judgement judgement) {
        return Stream.concat(
                        judgement.findings().stream()
                                .filter(finding -> finding.verdict() instanceof Verdict.Undecided)
                                .filter(finding -> !finding.verdict().equals(judgement.verdict()))
                                .map(finding ->
                                        finding.check() + ": " + finding.verdict().sentence()),
                        judgement.furtherGaps().stream())
                .map("Also undecided: "::concat)
                .toList();
    }

    /// Shows the notes that belong to the verdict, and counts the excuses and the advice.
    private static void addNotes(BriefLines lines, ReportedRun run, List<String> remarks) {
        Judgement judgement = run.judgement();
        List<String> excuses = ExcuseQuotes.list(run.history(), judgement);
        List<String> shown = new ArrayList<>();
        run.facts().map(RunFacts::reservations).ifPresent(shown::addAll);
        List<String> advice = new ArrayList<>(run.notes());
        remarks.stream().filter(remark -> !ExcuseQuotes.isQuote(remark)).forEach(advice::add);
        if (judgement.verdict() instanceof Verdict.Undecided) {
            shown.addAll(UncheckedErrors.in(judgement));
        }
        lines.addSome(
                shown.stream().map("Note: "::concat).toList(), MAX_LIMIT_LINES, BriefLines.NOTES);
        lines.count(excuses.size(), BriefLines.EXCUSES);
        lines.count(advice.size(), BriefLines.NOTES);
    }
}
