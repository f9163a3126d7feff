package dev.ordeal.results.report.text;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.cause.Cause;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.nodes.LogExcerpt;
import dev.ordeal.results.report.nodes.NodeReport;
import dev.ordeal.results.report.requests.SerialColumns;
import dev.ordeal.results.report.summary.FindingCard;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.results.report.words.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A violation in a few lines for the terminal: the sentence, the cause and the first evidence. [TextReport] has the rest.
public final class BriefReport {
    /// The lines that a command prints around it must fit on the screen too.
    public static final int MAX_LINES = 18;

    /// With the states and log lines of a replicated system.
    static final int MAX_LINES_WITH_NODES = 30;

    private static final int MIN_FACTS = 3;
    private static final int MIN_LOG_LINES = 6;
    private static final int MAX_LOG_LINES = 10;

    private static final int MAX_NOTES = 3;
    private static final int MAX_INDEXES = 2;
    private static final int MAX_FIELDS = 3;
    private static final int MAX_OTHER_KINDS = 2;
    private static final int MAX_OPERATIONS = 4;

    private BriefReport() {}

    /// Returns a violation in a few lines, with its secrets masked. For a run without an explanation, it returns the whole [TextReport].
    public static String of(ReportedRun run) {
        return run.explanation()
                .map(explained -> Secrets.KNOWN.masked(describe(run, explained)))
                .orElseGet(() -> TextReport.of(run));
    }

    private static String describe(ReportedRun run, Explanation explained) {
        Cause cause = explained.cause();
        List<Finding> violated = run.judgement().violated();
        List<String> lines = new ArrayList<>();
        lines.add("VIOLATED: " + FindingCard.sentence(run));
        List<SerialColumns> serial = SerialColumns.allOf(run.judgement());
        if (serial.isEmpty()) {
            cause.lines().forEach(line -> lines.add("  " + line));
        } else {
            Stream.concat(
                            Stream.of(cause.claim()),
                            explained.requests().conflictsInWords().stream().limit(1))
                    .filter(claim -> !claim.isEmpty())
                    .forEach(claim -> lines.add("  " + claim));
            lines.addAll(serial.getFirst().lines(MAX_FIELDS));
        }
        List<String> end = new ArrayList<>();
        (run.data().isApplication() ? others(violated) : otherTitles(violated))
                .ifPresent(line -> end.add(Summary.withoutRows(line, run.judgement())));
        end.addAll(notes(run));
        explained.chosenLogs().ifPresent(logs -> lines.addAll(logs.lines(MAX_INDEXES)));
        lines.addAll(evidence(run, explained, MAX_LINES - lines.size() - end.size()));
        explained
                .nodeReport()
                .ifPresent(nodes -> {
                    addPart(lines, NodeReport.HEADING, nodes.briefStateLines());
                    int room = MAX_LINES_WITH_NODES - 1 - lines.size() - end.size();
                    addPart(
                            lines,
                            LogExcerpt.HEADING,
                            nodes.excerpt()
                                    .briefLines(Math.clamp(room, MIN_LOG_LINES, MAX_LOG_LINES)));
                });
        lines.addAll(end);
        // The rows belong to the sentence, which would wrap over as many lines with them.
        explained.offendingRows().ifPresent(table -> lines.addAll(1, table.lines()));
        return lines.stream()
                .map(line -> Printable.line(line) + "\n")
                .collect(Collectors.joining());
    }

    private static void addPart(List<String> lines, String heading, List<String> part) {
        if (!part.isEmpty()) {
            lines.add(heading);
            lines.addAll(part);
        }
    }

    /// The other checks, and the other kinds of evidence of the first one.
    private static Optional<String> others(List<Finding> violated) {
        Set<String> kinds = new HashSet<>();
        Stream<String> ofFirst =
                Findings.evidence(violated.getFirst()).stream()
                        .filter(piece -> kinds.add(piece.kind()))
                        .skip(1)
                        .limit(MAX_OTHER_KINDS)
                        .map(Evidence::sentence);
        Stream<String> ofOthers = violated.stream().skip(1).map(BriefReport::withCheck);
        return Stream.concat(ofFirst, ofOthers)
                .reduce((one, other) -> one + "; " + other)
                .map("Also violated: "::concat);
    }

    /// In a replicated system, the other violations are usually the same mistake at other times and nodes, so they are only named.
    private static Optional<String> otherTitles(List<Finding> violated) {
        return violated.stream()
                .flatMap(finding ->
                        Findings.evidence(finding).stream()
                                .map(piece ->
                                        Signature.violation(
                                                finding.check(), Findings.title(finding, piece)))
                                .distinct()
                                .limit(
                                        finding.equals(violated.getFirst())
                                                ? 1 + MAX_OTHER_KINDS
                                                : 1))
                .skip(1)
                .reduce((one, other) -> one + "; " + other)
                .map("Also violated: "::concat);
    }

    private static String withCheck(Finding finding) {
        String sentence = finding.verdict().sentence();
        return sentence.startsWith(finding.check() + ": ")
                ? sentence
                : finding.check() + ": " + sentence;
    }

    /// A note may qualify the verdict, so none is dropped: the last line has all that remain.
    private static List<String> notes(ReportedRun run) {
        List<String> notes = new ArrayList<>(run.notes());
        run.facts().map(RunFacts::reservations).ifPresent(notes::addAll);
        while (notes.size() > MAX_NOTES) {
            String last = notes.removeLast();
            notes.add(notes.removeLast() + "; " + last);
        }
        return notes.stream().map(note -> "Note: " + note).toList();
    }

    private static List<String> evidence(ReportedRun run, Explanation explained, int maxLines) {
        ChosenViolation violation = explained.violation();
        Finding finding = violation.finding;
        // The lanes of an application have the operations that matter, and its headline has what
        // the check read.
        boolean hasLanes =
                run.data().isApplication()
                        && run.requestLanes().isPresent()
                        && !explained.requests().hasReplicas();
        List<Integer> candidates =
                hasLanes
                        ? explained.trail().suspects().stream()
                                .map(Operation::index)
                                .distinct()
                                .sorted()
                                .toList()
                        : violation.named.operations();
        List<Integer> operations =
                hasLanes
                        ? Lists.first(candidates.reversed(), MAX_OPERATIONS).reversed()
                        : violation.named.operations(MAX_OPERATIONS);
        int skipped = candidates.size() - operations.size();
        List<NodeFact> facts =
                explained.nodeReport().isPresent() ? violation.ownFacts() : violation.nodeFacts;
        if (finding.check().equals("invariants") && facts.size() > MIN_LOG_LINES) {
            // The lines of an observer end with the step that broke the rule.
            skipped += facts.size() - MIN_LOG_LINES;
            facts = facts.subList(facts.size() - MIN_LOG_LINES, facts.size());
        }
        List<String> rows = new ArrayList<>(TextReport.rows(run, operations, facts));
        // Traced calls tell more than log lines.
        int room = Math.max(0, maxLines - 1 - operations.size());
        run.requestLanes()
                .ifPresent(lanes ->
                        rows.addAll(
                                explained.requests().hasReplicas()
                                        ? rows.size()
                                        : operations.size(),
                                lanes.lines(room)));
        if (rows.isEmpty()) {
            return List.of();
        }
        // What the headline names is shown even if there is no room.
        int needed = hasLanes ? 1 : operations.size() + MIN_FACTS;
        List<String> lines = new ArrayList<>(Lists.first(rows, Math.max(needed, maxLines - 1)));
        int more = skipped + rows.size() - lines.size();
        lines.addFirst(
                "Evidence (%s)%s"
                        .formatted(
                                finding.check(),
                                more == 0
                                        ? ""
                                        : "; the report has " + Plural.of(more, "more line")));
        return Collections.unmodifiableList(lines);
    }
}
