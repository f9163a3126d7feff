package dev.ordeal.results.report.findings;

import static java.util.stream.Collectors.joining;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a run has tested: each mistake that its checks exist to catch, with the number of its opportunities, or with the reason why
/// it had none.
public record MistakeTable(List<Row> rows) {
    public static final String HEADING = "Mistakes that the run could have caught";

    /// @param sign whether the mistake was tested, left out, or is missing
    record Row(String sign, String mistake, String result) {}

    /// Has no rows for a violated run, in which a mistake has shown.
    public static MistakeTable of(Judgement judgement) {
        List<Row> rows = new ArrayList<>();
        if (judgement.violated().isEmpty()) {
            judgement.mistakes().forEach(tested -> rows.add(toRow(tested)));
            judgement.findings().forEach(finding -> toRow(finding).ifPresent(rows::add));
        }
        return new MistakeTable(rows);
    }

    /// Returns a line for each mistake that the system might make, with the number of times that the run gave it the chance, or the
    /// reason why it gave it none.
    public static List<String> describe(List<TestedMistake> mistakes) {
        return mistakes.stream()
                .map(MistakeTable::toRow)
                .map(row -> row.mistake + ": " + row.result)
                .toList();
    }

    private static Row toRow(TestedMistake tested) {
        String mistake = tested.mistake().words();
        long count = tested.opportunities();
        if (count > 0) {
            return new Row(
                    "✓",
                    mistake,
                    Descriptions.count(count) + (count == 1 ? " opportunity" : " opportunities"));
        }
        String advice = tested.advice().isEmpty() ? "" : ": " + tested.advice();
        return tested.unmet() == null
                ? new Row("?", mistake, "no opportunity")
                : new Row("–", mistake, "not tested: " + tested.unmet().whyNot() + advice);
    }

    /// The row of a check that compares the nodes with each other, and counts that by itself.
    private static Optional<Row> toRow(Finding finding) {
        Compared compared = finding.details().compared();
        boolean isAboutLogs = finding.isAboutCommits();
        if (compared == null || !(isAboutLogs || finding.isAboutElections())) {
            return Optional.empty();
        }
        String mistake = isAboutLogs ? "the logs of the nodes diverge" : "a term has two leaders";
        if (!(finding.verdict() instanceof Verdict.Valid)) {
            return Optional.of(new Row("?", mistake, "too little was compared"));
        }
        if (finding.isNotExercised() || (isAboutLogs && compared.count(Compared.Unit.NODE) < 2)) {
            return Optional.of(
                    new Row(
                            "–",
                            mistake,
                            isAboutLogs
                                    ? "not tested: it needs two or more nodes"
                                    : "not tested: there was only one election"));
        }
        return Optional.of(
                new Row(
                        "✓",
                        mistake,
                        compared.words(isAboutLogs ? Compared.Unit.INDEX : Compared.Unit.TERM)
                                + " compared"));
    }

    public List<String> lines() {
        return TextTable.align(
                "  ",
                rows.stream()
                        .map(row -> List.of(row.sign + " " + row.mistake, row.result))
                        .toList());
    }

    /// The end of a valid verdict that names the mistakes which the requested faults should have tested; empty if there are none.
    static String describeLeftOut(Judgement judgement) {
        return TestedMistake.listLeftOut(judgement.mistakes()).stream()
                .map("; "::concat)
                .collect(joining());
    }
}
