package dev.ordeal.results.report.text;

import static dev.ordeal.results.report.words.Descriptions.at;
import static dev.ordeal.results.report.words.Descriptions.count;
import static dev.ordeal.results.report.words.Descriptions.cut;
import static dev.ordeal.results.report.words.Descriptions.span;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Evidence;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.commit.NodeFact;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.FaultSkipped;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Outcome;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.checker.sufficiency.FaultCounts;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.advice.UncheckedErrors;
import dev.ordeal.results.report.cause.Cause;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.data.Figures;
import dev.ordeal.results.report.data.RunData;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.findings.LongestOrder;
import dev.ordeal.results.report.findings.MistakeTable;
import dev.ordeal.results.report.nodes.LogComparison;
import dev.ordeal.results.report.nodes.LogExcerpt;
import dev.ordeal.results.report.nodes.MessageDiagram;
import dev.ordeal.results.report.nodes.NodeReport;
import dev.ordeal.results.report.requests.SerialColumns;
import dev.ordeal.results.report.summary.FindingCard;
import dev.ordeal.results.report.summary.StatusCounts;
import dev.ordeal.results.report.summary.Story;
import dev.ordeal.results.report.summary.StrikeReport;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.results.report.timeline.Timeline;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import dev.ordeal.results.report.words.TextTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The report for a terminal: the verdict, the evidence and its story, the checks, the faults and their effects, counts and latencies. It is
/// plain text without colours, and makes control characters in values visible.
public final class TextReport {
    private static final int MAX_EVIDENCE = 5;
    private static final int MAX_EVIDENCE_OF_FINDING = 100;
    private static final int MAX_OPERATIONS = 12;
    private static final int MAX_FACTS = 12;
    private static final int MAX_REASONS = 8;
    private static final int MAX_STRIKES = 40;
    private static final int MAX_KEYS = 10;
    private static final int MAX_MESSAGES = 24;

    /// A row of faults must fit into a line; the page has all of the text.
    private static final int MAX_CELL = 64;

    private final History history;
    private final StringBuilder text = new StringBuilder();

    private final Function<Evidence, List<String>> writers;
    private final UnaryOperator<String> caller;
    private final Function<NodeFact, String> timeOfFact;
    private final String fullVerdict;

    private TextReport(History history) {
        this.history = history;
        writers = piece -> List.of();
        caller = "process "::concat;
        timeOfFact = fact -> "";
        fullVerdict = RunData.PRINTED_VERDICT;
    }

    private TextReport(ReportedRun run) {
        history = run.history();
        writers = run::otherWriters;
        caller = run.data()::caller;
        timeOfFact = run.data()::timeOf;
        fullVerdict = run.data().locateFullVerdict();
    }

    /// The whole text, with a line feed at its end.
    ///
    /// @param facts null if only a history was judged
    public static String of(
            @Nullable RunFacts facts,
            History history,
            List<NodeStreams> nodes,
            Judgement judgement) {
        return of(new ReportedRun(facts, history, nodes, judgement));
    }

    /// Returns the whole text, with its secrets masked.
    public static String of(ReportedRun run) {
        return Secrets.KNOWN.masked(describe(run));
    }

    private static String describe(ReportedRun run) {
        Judgement judgement = run.judgement();
        Verdict verdict = judgement.verdict();
        TextReport report = new TextReport(run);
        report.line(verdict.label().toUpperCase(Locale.ROOT) + ": " + FindingCard.sentence(run));
        run.explanation()
                .flatMap(Explanation::offendingRows)
                .ifPresent(table -> table.lines().forEach(report::line));
        run.facts().ifPresent(facts -> facts.reservations().forEach(report::note));
        Findings.listLimits(judgement).forEach(report::line);
        if (verdict instanceof Verdict.Undecided) {
            UncheckedErrors.in(judgement).forEach(report::note);
        }
        run.notes().forEach(report::note);
        SerialColumns.allOf(judgement)
                .forEach(columns -> report.part(SerialColumns.HEADING, columns.lines(MAX_FACTS)));
        run.explanation()
                .map(Explanation::cause)
                .ifPresent(cause ->
                        report.part(
                                cause.claim().isEmpty() ? Cause.HEADING : "Tested cause",
                                cause.lines().stream().map("  "::concat).toList()));
        report.evidence(judgement);
        run.explanation()
                .flatMap(Explanation::nodeReport)
                .ifPresent(nodes -> {
                    report.part(NodeReport.HEADING, nodes.stateLines());
                    report.part(LogExcerpt.HEADING, nodes.excerpt().lines());
                });
        run.explanation()
                .flatMap(Explanation::logComparison)
                .ifPresent(logs -> report.part(LogComparison.HEADING, logs.lines(MAX_FACTS)));
        Story.of(run).ifPresent(story -> report.part("What happened", story.course()));
        run.violation()
                .filter(violation -> violation.hasMoment)
                .flatMap(violation -> MessageDiagram.of(run.data(), violation, MAX_MESSAGES))
                .ifPresent(report::messages);
        report.checks(judgement);
        report.part(MistakeTable.HEADING, MistakeTable.of(judgement).lines());
        report.part(StatusCounts.HEADING, StatusCounts.of(run.history()).lines());
        report.strikes(run.data().timeline.strikes(), verdict);
        report.figures(run.data().figures, run.data().timeline.okPerSecond(run.history()));
        run.facts()
                .ifPresent(
                        facts -> report.commands(facts, verdict, run.data().commandForProcesses()));
        return report.print();
    }

    /// The report about a history without a run: the verdict, the engine with the reason for it, and the evidence.
    public static String ofHistory(History history, Judgement judgement) {
        Summary it = Summary.of(judgement);
        TextReport report = new TextReport(history);
        boolean isOfRun = !judgement.mistakes().isEmpty();
        // No engine has decided whether a run made progress, or has tested enough.
        boolean isOfEngine =
                !isOfRun
                        || judgement.violated().stream()
                                .anyMatch(finding -> Findings.engine(finding) != null);
        String reason =
                isOfEngine && !it.reason().isEmpty() ? " (decided by " + it.reason() + ")" : "";
        report.line(it.verdict().toUpperCase(Locale.ROOT) + ": " + it.sentence() + reason);
        Findings.listLimits(judgement).forEach(report::line);
        List<String> bounds = judgement.bounds().stream().map(Bound::sentence).toList();
        history.notes().stream().filter(note -> !bounds.contains(note)).forEach(report::note);
        ExcuseQuotes.list(history, judgement).forEach(report::note);
        report.evidence(judgement);
        if (isOfRun) {
            report.part(MistakeTable.HEADING, MistakeTable.of(judgement).lines());
        }
        return report.print();
    }

    public static String of(Finding finding, History history) {
        TextReport report = new TextReport(history);
        String sentence = finding.verdict().sentence();
        report.text.append(sentence);
        List<Evidence> pieces = Findings.evidence(finding);
        for (Evidence piece : Lists.first(pieces, MAX_EVIDENCE_OF_FINDING)) {
            report.text.append("\n\n");
            report.evidence("", finding, piece, sentence);
        }
        report.more(
                "\n",
                pieces.size() - MAX_EVIDENCE_OF_FINDING,
                "piece",
                " of evidence in verdict.json");
        return report.text.toString().stripTrailing();
    }

    /// A line for each operation, and then for each record of a node.
    public static List<String> rows(
            ReportedRun run, List<Integer> operations, List<NodeFact> facts) {
        History history = run.history();
        TextReport report = new TextReport(run);
        report.table("  ", operations.stream().map(history::operation).map(report::row).toList());
        report.table("  ", report.rows(facts));
        return report.print().lines().toList();
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private void part(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            line("\n" + heading);
            lines.forEach(this::line);
        }
    }

    private void messages(MessageDiagram diagram) {
        part("Messages around the evidence (" + diagram.caption() + ")", diagram.lines());
    }

    private void note(String note) {
        line("Note: " + Printable.line(note));
    }

    /// Sentences of the judge may contain values too.
    private String print() {
        return Printable.text(text.toString());
    }

    private void evidence(Judgement judgement) {

        int number = 0;
        for (Finding finding : Findings.withEvidence(judgement)) {
            List<List<Evidence>> groups = similar(Findings.evidence(finding));
            for (List<Evidence> group : Lists.first(groups, MAX_EVIDENCE)) {
                boolean violated = finding.verdict() instanceof Verdict.Violated;
                String title = violated ? "Evidence " + ++number : "How far it got";
                line("\n" + title + " (" + finding.check() + ")");
                // The first line of the report has just said it.
                String said =
                        number == 1
                                ? Summary.withoutRows(Findings.headline(judgement), judgement)
                                : "";
                evidence("  ", finding, group.getFirst(), said);
                others(finding, group);
            }
            more("  ", groups.size() - MAX_EVIDENCE, "kind", " of evidence in " + fullVerdict);
        }
    }

    /// Evidence of the same kind for several keys, in the order of the first piece of each group.
    private static List<List<Evidence>> similar(List<Evidence> pieces) {
        Map<Object, List<Evidence>> kinds = new LinkedHashMap<>();
        for (Evidence piece : pieces) {
            Object kind = piece.symptom().isEmpty() ? new Object() : piece.symptom();
            kinds.computeIfAbsent(kind, k -> new ArrayList<>()).add(piece);
        }
        return List.copyOf(kinds.values());
    }

    /// `The same kind, stale read, on 4 more keys: k3-1, k3-2, k3-4, k1-4`, or a count without keys.
    private void others(Finding finding, List<Evidence> similar) {
        int more = similar.size() - 1;
        if (more == 0) {
            return;
        }
        String kind = "  The same kind, " + Findings.title(finding, similar.getFirst()) + ", ";
        List<@Nullable Object> keys = similar.stream().map(this::key).toList();
        if (keys.contains(null) || keys.stream().distinct().count() < keys.size()) {
            line(kind + Plural.of(more, "time") + " more in " + fullVerdict);
            return;
        }
        List<String> named =
                keys.stream().skip(1).limit(MAX_KEYS).map(Descriptions::value).toList();
        String left = more > MAX_KEYS ? ", …" : "";
        line(kind + "on " + Plural.of(more, "more key") + ": " + String.join(", ", named) + left);
    }

    private @Nullable Object key(Evidence piece) {
        return piece.operations().isEmpty() ? null : history.key(piece.operations().getFirst());
    }

    /// One piece of evidence: its sentence, its operations in the order of their calls, and the nodes' records.
    ///
    /// @param said the text before it; a sentence that this begins with is not repeated
    private void evidence(String indent, Finding finding, Evidence piece, String said) {
        if (!said.startsWith(piece.sentence())) {
            line(indent + piece.sentence());
        }
        String deeper = indent + "  ";
        List<Integer> shown = Findings.shown(history, finding, piece, MAX_OPERATIONS);
        table(
                deeper,
                shown.stream()
                        .map(history::operation)
                        .sorted(Comparator.comparingLong(Operation::invokedNanos))
                        .map(this::row)
                        .toList());
        more(deeper, piece.operations().size() - shown.size(), "operation", "");
        writers.apply(piece).forEach(writer -> line(deeper + Printable.line(writer)));
        table(deeper, rows(Lists.first(piece.nodeFacts(), MAX_FACTS)));
        more(deeper, piece.nodeFacts().size() - MAX_FACTS, "record", "");
        if (!piece.unknownOutcomes().isEmpty()) {
            line(deeper + "The nodes' records of operations without a response:");
            List<String> outcomes = new ArrayList<>();
            piece.unknownOutcomes()
                    .forEach(it -> outcomes.add("#" + it.operation() + ", " + it.sentence()));
            operations(deeper + "  ", outcomes, MAX_FACTS);
        }
        LongestOrder.of(history, finding, piece).ifPresent(order -> order(deeper, order));
    }

    private void order(String indent, LongestOrder order) {
        line(indent + order.sentence());
        List<String> steps =
                order.steps().stream()
                        .map(step -> "#" + step.operation() + " " + step.words())
                        .toList();
        operations(indent + "  ", steps, MAX_OPERATIONS);
        operations(indent + "  ", order.reasons(), MAX_REASONS);
    }

    private void operations(String indent, List<String> sentences, int most) {
        sentences.stream().limit(most).forEach(sentence -> line(indent + sentence));
        more(indent, sentences.size() - most, "operation", "");
    }

    private void more(String indent, int left, String what, String where) {
        if (left > 0) {
            line(indent + "and " + Plural.of(left, what) + " more" + where);
        }
    }

    private List<String> row(Operation o) {
        long completedNanos = history.completedNanos(o.index());
        return List.of(
                moment(o.invokedNanos()),
                completedNanos == Operation.NEVER
                        ? "no answer"
                        : "+" + length(completedNanos - o.invokedNanos()),
                caller.apply(o.process()) + (o.node() == null ? "" : " on " + o.node()),
                Descriptions.what(o),
                Descriptions.outcome(o),
                "#" + o.index());
    }

    private List<List<String>> rows(List<NodeFact> facts) {
        return facts.stream()
                .sorted(
                        Comparator.comparingLong(
                                fact -> Objects.requireNonNullElse(fact.nanos(), Long.MAX_VALUE)))
                .map(this::row)
                .toList();
    }

    private List<String> row(NodeFact fact) {
        return List.of(
                timeOfFact.apply(fact),
                fact.node() + (fact.incarnation() > 1 ? ", life " + fact.incarnation() : ""),
                fact.index() > 0 ? "index " + fact.index() : "",
                fact.term() > 0 ? "term " + fact.term() : "",
                fact.what());
    }

    private String moment(long nanos) {
        if (!history.timed()) {
            return "event " + nanos;
        }
        // The times of a history of microseconds would be all zeros.
        return nanos > 0 && history.endNanos() < 1_000_000 ? span(nanos) : at(nanos);
    }

    private String length(long nanos) {
        return history.timed() ? span(nanos) : Plural.of(nanos, "event");
    }

    private static List<Finding> undecided(Judgement judgement) {
        return judgement.findings().stream()
                .filter(it -> it.verdict() instanceof Verdict.Undecided)
                .filter(finding -> !Findings.isMoot(finding, judgement))
                .toList();
    }

    private void checks(Judgement judgement) {
        line("\nChecks");
        if (judgement.findings().isEmpty()) {
            line("  none");
        }
        table(
                "  ",
                judgement.findings().stream()
                        .filter(finding -> !Findings.isMoot(finding, judgement))
                        .map(TextReport::row)
                        .toList());
        List<Finding> undecided = undecided(judgement);
        // If the verdict is undecided for one reason, the first line has it.
        if (undecided.size() > (judgement.verdict() instanceof Verdict.Undecided ? 1 : 0)) {
            line("\nUndecided");
            undecided.forEach(f -> line("  " + f.check() + ": " + f.verdict().sentence()));
        }
        if (judgement.violated().isEmpty()) {
            part("Also missing", judgement.furtherGaps().stream().map("  "::concat).toList());
        }
    }

    private static List<String> row(Finding finding) {
        Verdict verdict = finding.verdict();
        String engine = Findings.engine(finding);
        double millis = Findings.millis(finding);
        return List.of(
                Findings.sign(finding) + " " + Findings.label(finding),
                finding.check(),
                millis < 0 ? "" : span(millis * 1e6),
                engine == null ? "" : engine,
                verdict instanceof Verdict.Valid ? verdict.sentence() : "");
    }

    private void strikes(List<Timeline.Strike> strikes, Verdict verdict) {
        if (strikes.isEmpty()) {
            return;
        }
        FaultCounts counts = FaultCounts.of(history);
        String effective = counts.effective() + " of " + counts.countDue();
        line("\nFaults: " + effective + " took effect");
        counts.kinds().forEach(kind -> line("  " + kind.sentence()));
        StrikeReport.of(history).remarks().forEach(remark -> line("  " + remark));
        // A valid run has nothing to explain, and the page has each fault.
        if (!(verdict instanceof Verdict.Valid)) {
            // The lines above have counted the faults that came too late for the load.
            List<Timeline.Strike> reached =
                    strikes.stream()
                            .filter(strike -> !FaultSkipped.LOAD_OVER.equals(strike.skipped()))
                            .toList();
            table("  ", reached.stream().limit(MAX_STRIKES).map(TextReport::row).toList());
            more("  ", reached.size() - MAX_STRIKES, "fault", "");
        }
    }

    private static List<String> row(Timeline.Strike strike) {
        String skipped = strike.skipped();
        String probe = strike.evidence().isEmpty() ? "" : strike.evidence().getFirst();
        return List.of(
                at(strike.fromNanos()),
                skipped != null ? "" : "for " + span(strike.toNanos() - strike.fromNanos()),
                strike.fault(),
                cut(strike.where(), MAX_CELL),
                strike.effect(),
                cut(skipped != null ? skipped : probe, MAX_CELL));
    }

    private void figures(Figures figures, double okPerSecond) {
        Figures.Row all = figures.all();
        String rate = "";
        if (history.timed() && history.endNanos() > 0) {
            String second =
                    String.format(
                            Locale.ROOT, "%.1f successful operations per second", okPerSecond);
            rate = " in " + span(history.endNanos()) + ", " + second;
        }
        line("\nOperations: " + count(all.total()) + rate);
        if (all.total() > 0) {
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of("", "ok", "failed", "unknown", "p50", "p95", "p99", "max"));
            figures.byKind().forEach((kind, row) -> rows.add(row(kind, row)));
            if (figures.byKind().size() > 1) {
                rows.add(row("all", all));
            }
            table("  ", rows);
        }
    }

    private List<String> row(String name, Figures.Row row) {
        List<String> cells = new ArrayList<>(List.of(name));
        for (Outcome outcome : Outcome.values()) {
            cells.add(count(row.count(outcome)));
        }
        for (double percentile : new double[] {50, 95, 99, 100}) {
            Long latency = history.timed() ? row.latency(percentile) : null;
            cells.add(latency == null ? "–" : span(latency));
        }
        return cells;
    }

    private void commands(RunFacts facts, Verdict verdict, Optional<String> forProcesses) {
        line("\nTo repeat the plan of this run:\n  " + Printable.line(facts.command()));
        if (verdict instanceof Verdict.Violated) {
            forProcesses
                    .map(Printable::line)
                    .ifPresent(it -> line("To try it with real processes (untested):\n  " + it));
        }
    }

    private void table(String indent, List<List<String>> rows) {
        TextTable.align(indent, rows).forEach(this::line);
    }
}
