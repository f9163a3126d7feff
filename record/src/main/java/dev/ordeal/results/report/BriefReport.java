package dev.ordeal.results.report;

import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.results.night.Signature;
import dev.ordeal.results.record.RunFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A violation in a few lines for the terminal: the sentence, the cause and the first evidence. [TextReport] has the rest.
final class BriefReport {
    /// The lines that a command prints around it must fit on the screen too.
    static final int MAX_LINES = 18;

    private static final int MAX_NOTES = 3;
    private static final int MAX_INDEXES = 2;
    private static final int MAX_FIELDS = 3;
    private static final int MAX_OTHER_KINDS = 2;
    private static final int MAX_OPERATIONS = 4;

    private BriefReport() {}

    static String of(ReportedRun run, Cause cause) {
        List<Finding> violated = run.judgement().violated();
        List<String> lines = new ArrayList<>();
        lines.add("VIOLATED: " + FindingCard.sentence(run));
        List<SerialColumns> serial = SerialColumns.allOf(run.judgement());
        if (serial.isEmpty()) {
            cause.lines().forEach(line -> lines.add("  " + line));
        } else {
            Stream.concat(Stream.of(cause.claim()), run.conflictsInWords().stream().limit(1))
                    .filter(claim -> !claim.isEmpty())
                    .forEach(claim -> lines.add("  " + claim));
            lines.addAll(serial.getFirst().lines(MAX_FIELDS));
        }
        List<String> end = new ArrayList<>();
        (run.isApplication() ? others(violated) : otherTitles(violated))
                .ifPresent(line -> end.add(Summary.withoutRows(line, run.judgement())));
        end.addAll(notes(run));
        run.chosenLogs().ifPresent(logs -> lines.addAll(logs.lines(MAX_INDEXES)));
        lines.addAll(evidence(run, violated.getFirst(), MAX_LINES - lines.size() - end.size()));
        lines.addAll(end);
        // The rows belong to the sentence, which would wrap over as many lines with them.
        RowTable.of(run).ifPresent(table -> lines.addAll(1, table.lines()));
        return lines.stream()
                .map(line -> Printable.line(line) + "\n")
                .collect(Collectors.joining());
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

    private static List<String> evidence(ReportedRun run, Finding finding, int maxLines) {
        Evidence piece = Findings.evidence(finding).getFirst();
        // The lanes of an application have the operations that matter, and its headline has what
        // the check read.
        List<Integer> operations =
                (run.isApplication() && run.requestLanes().isPresent()
                                ? run.suspects().stream().map(Operation::index)
                                : piece.operations().stream())
                        .distinct()
                        .sorted()
                        .toList();
        int skipped = Math.max(0, operations.size() - MAX_OPERATIONS);
        List<String> rows =
                new ArrayList<>(
                        TextReport.rows(
                                run,
                                operations.subList(skipped, operations.size()),
                                piece.nodeFacts()));
        // Traced calls tell more than log lines.
        int room = Math.max(0, maxLines - 1 - operations.size() + skipped);
        run.requestLanes()
                .ifPresent(lanes -> rows.addAll(operations.size() - skipped, lanes.lines(room)));
        if (rows.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(PageData.first(rows, Math.max(1, maxLines - 1)));
        int more = skipped + rows.size() - lines.size();
        lines.addFirst(
                "Evidence (%s)%s"
                        .formatted(
                                finding.check(),
                                more == 0
                                        ? ""
                                        : "; the report has " + Plural.of(more, "more line")));
        return lines;
    }
}
