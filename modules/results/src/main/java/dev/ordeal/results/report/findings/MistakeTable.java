package dev.ordeal.results.report.findings;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.ordeal.checker.Compared;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.reach.TestedMistake;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a run has tested: each mistake that its checks exist to catch, with the number of its opportunities, or with the reason why
/// it had none.
public record MistakeTable(List<Row> rows) {
    public static final String HEADING = "Mistakes that the run could have caught";

    /// One mistake, and how far it was tested.
    ///
    /// @param sign whether the mistake was tested, left out, or is missing
    /// @param remedy the shortest useful text on a mistake that was not tested: how to test it, or else why it was not
    /// @param isLeftOut whether the user's options should have tested it, but the system gave it no opportunity
    public record Row(
            String sign, String mistake, String result, String remedy, boolean isLeftOut) {
        Row(String sign, String mistake, String result) {
            this(sign, mistake, result, result, false);
        }

        static Row ofUntested(String mistake, String whyNot) {
            return new Row("–", mistake, "not tested: " + whyNot, whyNot, false);
        }

        boolean isTested() {
            return sign.equals("✓");
        }
    }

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
            String counted =
                    Descriptions.count(count) + (count == 1 ? " opportunity" : " opportunities");
            return new Row(
                    "✓",
                    mistake,
                    tested.extent().isEmpty() ? counted : counted + ", " + tested.extent());
        }
        if (tested.unmet() == null) {
            return new Row(
                    "?",
                    mistake,
                    "no opportunity",
                    "the run reached no situation that would show it",
                    false);
        }
        String whyNot = tested.unmet().whyNot();
        String advice = tested.advice();
        return new Row(
                "–",
                mistake,
                (tested.isPartlyTested() ? "only partly tested: " : "not tested: ")
                        + whyNot
                        + (advice.isEmpty() ? "" : ": " + advice),
                advice.isEmpty() ? tested.unmet().remedy() : advice,
                tested.isLeftOut());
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
                    Row.ofUntested(
                            mistake,
                            isAboutLogs
                                    ? "it needs two or more nodes"
                                    : "there was only one election"));
        }
        return Optional.of(
                new Row(
                        "✓",
                        mistake,
                        compared.words(isAboutLogs ? Compared.Unit.INDEX : Compared.Unit.TERM)
                                + " compared"));
    }

    /// Combines the tables of two runs. A mistake is tested if either run has tested it.
    public MistakeTable plus(MistakeTable other) {
        Map<String, Row> byMistake = new LinkedHashMap<>();
        Stream.concat(rows.stream(), other.rows.stream())
                .forEach(row ->
                        byMistake.merge(
                                row.mistake,
                                row,
                                (first, later) -> later.isTested() ? later : first));
        return new MistakeTable(List.copyOf(byMistake.values()));
    }

    public long countTested() {
        return rows.stream().filter(Row::isTested).count();
    }

    /// Returns a sentence for each remedy, with the first mistake that needs it. What the verdict counts as left out comes first,
    /// and then what most mistakes need.
    public List<String> describeUntested() {
        return rows.stream()
                .filter(row -> !row.isTested())
                .collect(groupingBy(Row::remedy, LinkedHashMap::new, toList()))
                .values()
                .stream()
                .sorted(
                        Comparator.comparing((List<Row> group) -> !group.getFirst().isLeftOut)
                                .thenComparingInt(group -> -group.size()))
                .map(group ->
                        "%s%s: %s"
                                .formatted(
                                        group.getFirst().mistake,
                                        group.size() == 1
                                                ? ""
                                                : " (and %s more)".formatted(group.size() - 1),
                                        group.getFirst().remedy))
                .toList();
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
