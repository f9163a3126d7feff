package dev.ordeal.results.report.files;

import dev.ordeal.applicationchecks.declared.RequestTemplates;
import dev.ordeal.checker.OffendingRows;
import dev.ordeal.checker.history.Operation;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.results.record.RecordedExchange;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.record.StoredJson;
import dev.ordeal.results.report.NextStep;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.cause.Cause;
import dev.ordeal.results.report.cause.Explanation;
import dev.ordeal.results.report.findings.ChosenViolation;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.nodes.LogExcerpt;
import dev.ordeal.results.report.nodes.NodeReport;
import dev.ordeal.results.report.requests.RequestTrail;
import dev.ordeal.results.report.requests.RowTable;
import dev.ordeal.results.report.requests.SerialColumns;
import dev.ordeal.results.report.requests.SerialEpisode;
import dev.ordeal.results.report.requests.ServiceCall;
import dev.ordeal.results.report.summary.FindingCard;
import dev.ordeal.results.report.summary.Story;
import dev.ordeal.results.report.text.TextReport;
import dev.ordeal.results.report.words.Descriptions;
import dev.ordeal.results.report.words.Lists;
import dev.ordeal.results.script.FindingScript;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A violation as Markdown for a bug tracker, `finding.md`. Its reader needs neither Ordeal nor the other files of the run.
public final class BugReport {
    private static final String NEXT_STEPS = "## With Ordeal and the record of the run";
    private static final int MAX_TITLE = 140;
    private static final int MAX_CALLS = 20;
    private static final int MAX_FACTS = 30;
    private static final int MAX_OTHER_KINDS = 5;

    private final ReportedRun run;
    private final Explanation explained;
    private final RequestTrail trail;
    private final FindingCard card;
    private final List<String> paragraphs = new ArrayList<>();

    private BugReport(ReportedRun run, FindingCard card) {
        this.run = run;
        this.explained = run.explanation().orElseThrow();
        this.trail = explained.trail();
        this.card = card;
    }

    static String of(
            ReportedRun run,
            FindingCard card,
            RunFacts facts,
            RunDirectory directory,
            List<NextStep> nextSteps) {
        BugReport report = new BugReport(run, card);
        String system = card.system().isEmpty() ? "" : card.system() + ": ";
        report.paragraphs.add(
                "# "
                        + text(
                                Descriptions.cut(
                                        Secrets.KNOWN.masked(system + card.sentence()),
                                        MAX_TITLE)));
        facts.describePlantedBug().map(BugReport::text).ifPresent(report.paragraphs::add);
        report.addResult();
        report.addOtherDamage();
        report.addCause();
        // This must not reach the script, whose quotes it could change.
        report.paragraphs.replaceAll(Secrets.KNOWN::withoutKnownValues);
        report.addScript(facts, directory);
        report.addNextSteps(nextSteps);
        report.paragraphs.addAll(SetupSection.listParagraphs(facts, directory));
        return String.join("\n\n", report.paragraphs) + "\n";
    }

    /// Secrets are masked first, because an escape within one would hide it.
    private static String text(String text) {
        return Markdown.text(Secrets.KNOWN.masked(text));
    }

    private static String sentence(String sentence) {
        return Markdown.sentence(Secrets.KNOWN.masked(sentence));
    }

    private static List<String> masked(List<String> texts) {
        return texts.stream().map(Secrets.KNOWN::masked).toList();
    }

    private void addBlock(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            paragraphs.add(heading);
            paragraphs.add(Markdown.block("", masked(lines)));
        }
    }

    private void addResult() {
        ChosenViolation violation = explained.violation();
        String check = "\"" + violation.finding.check() + "\"";
        OffendingRows rows = violation.evidence().rows();
        String expected =
                rows == null
                        ? "the check " + check + " holds."
                        : rows.expected() + " in the check " + check + ".";
        paragraphs.add(
                "**Expected:** "
                        + text(
                                trail.serialEpisode().isPresent()
                                        ? "the same result as when the requests run undisturbed, one at a time."
                                        : expected));
        paragraphs.add("**Seen:** " + text(card.sentence()));
        RowTable table = card.table();
        if (table != null) {
            paragraphs.add(
                    Markdown.table(
                            masked(table.columns()),
                            table.rows().stream().map(BugReport::masked).toList()));
            if (table.more() > 0) {
                paragraphs.add("And " + table.more() + " more.");
            }
        }
        if (explained.requests().hasReplicas()) {
            addBlock(
                    "The nodes recorded:",
                    TextReport.rows(run, List.of(), Lists.first(violation.ownFacts(), MAX_FACTS)));
        }
        SerialColumns.allOf(run.judgement()).stream()
                .limit(1)
                .forEach(columns -> {
                    paragraphs.add(text(columns.caption()));
                    paragraphs.add(
                            Markdown.table(
                                    columns.heads(),
                                    columns.rows().stream().map(BugReport::masked).toList()));
                });
        explained
                .chosenLogs()
                .ifPresent(logs -> {
                    paragraphs.add(text(logs.caption()));
                    paragraphs.add(
                            Markdown.table(
                                    logs.columns(),
                                    logs.texts().stream().map(BugReport::masked).toList()));
                });
        List<String> reads =
                trail.traffic().calls().stream()
                        .filter(call ->
                                trail.traffic().isFromClient(call)
                                        && call.is(RecordedExchange::isRead))
                        .filter(call ->
                                call.operation() >= 0
                                        && FindingCard.evidence(run)
                                                .operations()
                                                .contains(call.operation()))
                        .filter(call ->
                                run.history().f(call.operation()).startsWith(Operation.OF_CHECK))
                        .map(ServiceCall::request)
                        .distinct()
                        .toList();
        addBlock("The check sent:", reads);
    }

    /// Adds the first evidence of each other kind in the run, with its amount, and says where the operations are.
    private void addOtherDamage() {
        Set<String> symptoms = new HashSet<>();
        List<String> others =
                run.judgement().violated().stream()
                        .flatMap(finding ->
                                Findings.evidence(finding).stream()
                                        .filter(piece ->
                                                symptoms.add(finding.check() + piece.symptom()))
                                        .map(piece ->
                                                piece.rows() == null
                                                        ? piece.headline()
                                                        : FindingCard.sentence(finding, piece)))
                        .distinct()
                        .skip(1)
                        .limit(MAX_OTHER_KINDS)
                        .map(other -> "- " + text(other))
                        .toList();
        if (!others.isEmpty()) {
            paragraphs.add("**Also seen:**");
            paragraphs.add(String.join("\n", others));
        }
        explained.violation().operations.stream()
                .filter(operation -> run.history().invocationLine(operation.index()) > 0)
                .findFirst()
                .ifPresent(operation ->
                        paragraphs.add(
                                "Operations have their numbers in `history.jsonl`. `#%s` begins in line %s."
                                        .formatted(
                                                operation.index(),
                                                run.history().invocationLine(operation.index()))));
    }

    private void addCause() {
        Cause cause = card.cause();
        paragraphs.add(cause.claim().isEmpty() ? "## What happened" : "## Cause");
        if (!cause.claim().isEmpty()) {
            paragraphs.add(sentence(cause.claim()));
        }
        if (!cause.basis().isEmpty()) {
            paragraphs.add(text(cause.basis()));
        }
        cause.observations().forEach(observation -> paragraphs.add(sentence(observation)));
        paragraphs.add(text(cause.lead()));
        if (!cause.faults().isEmpty()) {
            paragraphs.add(
                    cause.faults().stream()
                            .map(fault -> "- " + text(fault))
                            .collect(Collectors.joining("\n")));
        }
        run.requestLanes()
                .ifPresentOrElse(
                        lanes ->
                                addBlock(
                                        "The calls, in the order of time:", lanes.lines(MAX_CALLS)),
                        () ->
                                addBlock(
                                        "In the order of time:",
                                        Story.of(run).map(Story::course).orElse(List.of())));
        addBlock("Logged at that time:", cause.logs());
        if (explained.nodeReport().isEmpty()) {
            addBlock(
                    "New or rare in the logs:",
                    run.data().rareLines().lines().stream()
                            .map(line ->
                                    Printable.line(
                                            run.data().timeOfLine(line.atNanos())
                                                    + " "
                                                    + line.node()
                                                    + ": "
                                                    + line.text()))
                            .toList());
        }
        explained
                .nodeReport()
                .ifPresent(nodes -> {
                    addBlock("## " + NodeReport.HEADING, nodes.stateLines());
                    addBlock("## " + LogExcerpt.HEADING, nodes.excerpt().lines());
                });
    }

    private void addScript(RunFacts facts, RunDirectory directory) {
        RequestTemplates templates =
                StoredJson.find(directory.requestTemplates(), RequestTemplates.class).orElse(null);
        List<Operation> culprits =
                trail.suspects().stream()
                        .distinct()
                        .sorted(Comparator.comparingInt(Operation::index))
                        .toList();
        if (templates == null || templates.operations().isEmpty() || culprits.isEmpty()) {
            return;
        }
        boolean isRace =
                culprits.size() == 2
                        && run.data().overlap(culprits.getFirst(), culprits.getLast())
                        && (trail.isRace() || trail.serialEpisode().isEmpty());
        FindingScript.Script script =
                FindingScript.of(
                        templates,
                        run.history(),
                        facts.clients(),
                        new FindingScript.Case(
                                culprits,
                                isRace,
                                FindingCard.evidence(run).operations().stream()
                                        .map(run.history()::operation)
                                        .toList(),
                                trail.serialEpisode().map(SerialEpisode::anomaly).orElse(null)));
        paragraphs.add("## To reproduce it");
        if (script.lines().isEmpty()) {
            paragraphs.add(text("There is no script, because " + script.obstacle() + "."));
            return;
        }
        paragraphs.add(
                "Run this script with `sh`, against a system whose data you can spare. It needs `curl` and `jq`, the address in `BASE`,"
                        + " and any other variables that its first lines name."
                        + (isRace
                                ? " It sends the two requests one after the other, and then at once, up to `ATTEMPTS` times."
                                : "")
                        + (trail.isRace() || card.cause().faults().isEmpty()
                                ? ""
                                : " It injects no fault: cause the one above yourself."));
        paragraphs.add(Markdown.block("sh", script.lines()));
    }

    private void addNextSteps(List<NextStep> steps) {
        addBlock(NEXT_STEPS, listCommands(steps));
    }

    /// The commands are not marked as `sh`, because users extract the script of the finding by that mark.
    private static List<String> listCommands(List<NextStep> steps) {
        return steps.stream()
                .flatMap(step -> Stream.of("# " + step.purpose(), step.command()))
                .toList();
    }

    /// Returns a stored report with other commands, for a copy that has left its record.
    ///
    /// @param notes sentences that follow the commands
    public static String withNextSteps(String report, List<NextStep> steps, List<String> notes) {
        String section =
                Stream.concat(
                                Stream.of(
                                        "## To repeat it with Ordeal",
                                        Markdown.block("", listCommands(steps))),
                                notes.stream().map(BugReport::text))
                        .collect(Collectors.joining("\n\n"));
        Matcher stored =
                Pattern.compile("(?sm)^" + NEXT_STEPS + "\n.*?(?=\n\n## )").matcher(report);
        return stored.find()
                ? stored.replaceFirst(Matcher.quoteReplacement(section))
                : report + "\n" + section + "\n";
    }
}
