package dev.ordeal.workloads.session;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.applicationchecks.declared.LateWork;
import dev.ordeal.checker.Bound;
import dev.ordeal.checker.Check;
import dev.ordeal.checker.Expectations;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.RecordState;
import dev.ordeal.checker.RunRecord;
import dev.ordeal.checker.UndecidedReason;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.events.Overload;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.ExcuseQuotes;
import dev.ordeal.checker.judge.HistoryChecks;
import dev.ordeal.checker.progress.OperationProgress;
import dev.ordeal.checker.reach.Goal;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.LogInvariant;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RecordedSecrets;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.RunFacts;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.Guidance;
import dev.ordeal.results.report.ReportedRun;
import dev.ordeal.results.report.advice.UncheckedErrors;
import dev.ordeal.results.report.files.Reports;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.findings.Findings;
import dev.ordeal.results.report.html.HtmlReport;
import dev.ordeal.results.report.summary.Story;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.results.report.text.BriefReport;
import dev.ordeal.results.report.text.RunEnding;
import dev.ordeal.results.report.text.TextReport;
import dev.ordeal.virtual.protocol.Shapes;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.run.keys.OldData;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The judgement and the reports of a run or a history. It does not hold the history, which may be large.
///
/// @param notes reservations of the system's maintainers, and remarks on how the history was read, such as a guessed unit of time
/// @param brief the short form of a run for the terminal; the same as `text` if there is none
/// @param story the events that led to a violation, one per line; empty if there is none
/// @param report the HTML page with the details; null if none was requested
public record JudgedRun(
        Judgement judgement,
        int operations,
        List<String> notes,
        String text,
        String brief,
        List<String> story,
        @Nullable Path report) {
    /// A run with fewer operations tests nothing, whatever its specification.
    public static final int MINIMUM_OPERATIONS = 10;

    private static final int MAX_NAMED_INCIDENTS = 3;

    /// Judges a run from its record, and writes the reports into its folder.
    ///
    /// @param page a file for a second copy of the report page; null: none
    public static JudgedRun run(
            RunDirectory directory, @Nullable Path page, Judge judge, Bounds bounds) {
        RunRecord run = record(directory);
        Judgement judgement = judgeRecord(directory, run, judge, bounds);
        try {
            return writeReports(directory, run, judgement, page);
        } catch (RuntimeException | OutOfMemoryError e) {
            if (!EnvironmentFailures.isShortage(e)) {
                throw e;
            }
            return ofVerdictAlone(judgement, run.history().size())
                    .withNote(
                            "the reports could not be written: "
                                    + EnvironmentFailures.describeShortage(e));
        }
    }

    /// The result of work that a [shortage][EnvironmentFailures#isShortage] has ended before its verdict.
    public static JudgedRun ofShortage(Throwable failure) {
        String why = EnvironmentFailures.describeShortage(failure);
        return ofVerdictAlone(new Judgement(List.of(Finding.undecided("environment", why))), 0);
    }

    private static JudgedRun ofVerdictAlone(Judgement judgement, int operations) {
        String line =
                new JudgedRun(judgement, operations, List.of(), "", "", List.of(), null).lastLine()
                        + "\n";
        return new JudgedRun(judgement, operations, List.of(), line, line, List.of(), null);
    }

    /// Judges a run from its record, and writes nothing.
    public static JudgedRun withoutReports(RunDirectory directory, Judge judge, Bounds bounds) {
        RunRecord run = record(directory);
        Judgement judgement = judgeRecord(directory, run, judge, bounds);
        Thread.interrupted();
        String sentence = judgement.verdict().sentence();
        return new JudgedRun(
                judgement, run.history().size(), List.of(), sentence, sentence, List.of(), null);
    }

    /// Judges a run that was judged before, perhaps by somebody else, and rewrites its reports. It [keeps the
    /// findings][StoredFindings] of checks that do not run, and [its pages][KeptPages] if new ones might show a secret.
    public static JudgedRun again(
            RunDirectory directory, @Nullable Path page, Judge judge, Bounds bounds) {
        RecordedSecrets.registerThoseOfRun(directory);
        RunRecord run = record(directory);
        long began = System.nanoTime();
        Judgement today = judgeRecord(directory, run, judge, bounds);
        boolean wasCutShort =
                Thread.interrupted()
                        || Duration.ofNanos(System.nanoTime() - began).compareTo(bounds.time())
                                >= 0;
        Judgement kept = StoredFindings.keep(directory, today, wasCutShort);
        registerSecretsOfSystem(directory);
        Supplier<ReportedRun> reported =
                () ->
                        ReportedRun.in(
                                directory, directory.facts(), run.history(), run.nodes(), kept);
        KeptPages keptPages =
                KeptPages.decide(
                                directory,
                                System.getenv(),
                                () ->
                                        HtmlReport.of(
                                                reported.get(),
                                                new Guidance(
                                                        NextSteps.listFor(directory, kept),
                                                        collectRemarks(directory, run, kept))))
                        .orElse(null);
        if (keptPages != null && keptPages.hidesSentences()) {
            return reportVerdictAlone(
                            directory,
                            run,
                            kept.verdict() instanceof Verdict.Valid ? today : kept,
                            page)
                    .withNote(keptPages.toNote());
        }
        JudgedRun judged =
                report(directory, run, kept, page, /* rewritesRecord= */ keptPages == null);
        if (kept.verdict() instanceof Verdict.Valid
                && !(today.verdict() instanceof Verdict.Valid)) {
            // The record stays valid, but this command has not shown that it is.
            ReportedRun ofToday =
                    ReportedRun.in(directory, directory.facts(), run.history(), run.nodes(), today);
            judged =
                    new JudgedRun(
                            today,
                            judged.operations,
                            judged.notes,
                            TextReport.of(ofToday),
                            describeBriefly(ofToday, List.of()),
                            List.of(),
                            judged.report);
        }
        for (String note : StoredFindings.notes(kept)) {
            judged = judged.withNote(Printable.line(note));
        }
        return keptPages == null ? judged : judged.withNote(keptPages.toNote());
    }

    /// Reports a run without anything that may quote its record. The second page is a copy of the stored one.
    private static JudgedRun reportVerdictAlone(
            RunDirectory directory, RunRecord run, Judgement judgement, @Nullable Path page) {
        Path stored = Files.exists(directory.report()) ? directory.report() : null;
        if (page != null && stored != null) {
            try {
                Files.write(page, Files.readAllBytes(stored));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        JudgedRun alone =
                ofVerdictAlone(
                        KeptPages.withoutSentences(judgement, directory), run.history().size());
        return new JudgedRun(
                alone.judgement,
                alone.operations,
                List.of(),
                alone.text,
                alone.text,
                List.of(),
                stored);
    }

    private static void registerSecretsOfSystem(RunDirectory directory) {
        RunOrigin.in(directory.path())
                .filter(RunOrigin::belongsToUser)
                .ifPresentOrElse(
                        origin -> SystemSecrets.register(origin.description()),
                        SystemSecrets::registerEnvironment);
    }

    /// Runs the judge, and adds what only the folder of the run shows: its bounds, unmatched log invariants, a planted
    /// bug that did not show, and explanations from the logs of the nodes.
    private static Judgement judgeRecord(
            RunDirectory directory, RunRecord run, Judge judge, Bounds bounds) {
        RunFacts facts = directory.facts();
        Judgement ofChecks = StoredFindings.keepAssumptions(directory, judge.judge(run, bounds));
        Judgement flagged =
                flagMissedPlantedBug(facts, flagUnmatchedInvariants(directory, run, ofChecks));
        List<Bound> ofOldData = OldData.findBound(run.history()).stream().toList();
        Judgement bounded =
                UncheckedErrors.of(directory, run.history())
                        .addTo(FolderBounds.of(directory).addTo(flagged, run))
                        .mapAssumptions(finding -> finding.withBounds(ofOldData));
        Judgement judgement = StoredFindings.keepOldVerdict(directory, bounded);
        boolean simulated = facts.cluster().equals(ClusterKind.SIM.toString());
        return run.nodes().isEmpty() || simulated
                ? new NodeLogs(directory, facts.originNanos(), run.history()).explain(judgement)
                : judgement;
    }

    /// Writes the reports again, if it has any, with the notes that the record has now.
    public JudgedRun reportedAgain(RunDirectory directory) {
        return report == null ? this : writeReports(directory, record(directory), judgement, null);
    }

    private static JudgedRun writeReports(
            RunDirectory directory, RunRecord run, Judgement judgement, @Nullable Path page) {
        return report(directory, run, judgement, page, /* rewritesRecord= */ true);
    }

    private static JudgedRun report(
            RunDirectory directory,
            RunRecord run,
            Judgement judgement,
            @Nullable Path page,
            boolean rewritesRecord) {
        // Clear the interrupt that stopped the judge, because file operations would fail with it.
        Thread.interrupted();
        RunFacts facts = directory.facts();
        registerSecretsOfSystem(directory);
        ReportedRun reported =
                ReportedRun.in(
                        directory, facts, run.history(), run.nodes(), judgement, Shapes::ofLine);
        List<String> remarks = collectRemarks(directory, run, judgement);
        if (judgement.violated().isEmpty() && isUsersReplicatedStore(directory, run)) {
            remarks.addAll(run.facts().hints());
        }
        Guidance guidance = new Guidance(NextSteps.listFor(directory, judgement), remarks);
        if (rewritesRecord) {
            Reports.write(directory, facts, reported, guidance);
        }
        if (page != null) {
            Folders.write(page, HtmlReport.of(reported, guidance));
        }
        String text =
                TextReport.of(reported)
                        + remarks.stream().map(JudgedRun::formatNote).collect(joining());
        return new JudgedRun(
                reported.judgement(),
                run.history().size(),
                Stream.of(facts.reservations(), run.history().notes(), remarks)
                        .flatMap(List::stream)
                        .toList(),
                text,
                describeBriefly(reported, remarks),
                Story.linesOf(reported),
                directory.report());
    }

    private static String describeBriefly(ReportedRun run, List<String> remarks) {
        return run.judgement().violated().isEmpty()
                ? RunEnding.of(run, remarks)
                : BriefReport.of(run);
    }

    private static boolean isUsersReplicatedStore(RunDirectory directory, RunRecord run) {
        return directory.facts().nodes() > 1
                && (!run.logged().isEmpty()
                        || run.history().nemesis(LeaderSeen.class).findAny().isPresent())
                && RunOrigin.in(directory.path())
                        .filter(origin -> !origin.description().isEmpty())
                        .isPresent();
    }

    /// Collects the notes that the text of the report does not have.
    private static List<String> collectRemarks(
            RunDirectory directory, RunRecord run, Judgement judgement) {
        History history = run.history();
        List<String> remarks = new ArrayList<>();
        OldData.noteIn(history).map(Printable::line).ifPresent(remarks::add);
        LateWork.noteIn(history).ifPresent(remarks::add);
        ExcuseQuotes.list(history, judgement).stream()
                .map(Secrets.KNOWN::masked)
                .forEach(remarks::add);
        if (judgement.violated().isEmpty()) {
            OperationProgress.findSlowRecovery(run).map(Printable::line).ifPresent(remarks::add);
        }
        if (!(judgement.verdict() instanceof Verdict.Valid)) {
            remarks.addAll(FolderBounds.of(directory).toNotes());
        }
        // The verdict, a bound, or a warning of an old record may have said it already.
        String sentence = judgement.verdict().sentence();
        remarks.removeIf(sentence::endsWith);
        judgement.bounds().forEach(bound -> remarks.remove(bound.sentence()));
        judgement.findings().forEach(finding -> remarks.removeAll(finding.details().warnings()));
        return remarks;
    }

    private static String formatNote(String note) {
        return "Note: " + note + "\n";
    }

    /// Adds an undecided finding if a log invariant of the user matched no line, and so compared nothing. Runs of a search are
    /// exempt, because a match in any of them is enough.
    private static Judgement flagUnmatchedInvariants(
            RunDirectory directory, RunRecord run, Judgement judgement) {
        List<String> unmatched =
                directory.expected().entrySet().stream()
                        .filter(what ->
                                !what.getValue()
                                        && what.getKey().startsWith(LogInvariant.EXPECTATION))
                        .map(Map.Entry::getKey)
                        .toList();
        if (unmatched.isEmpty()
                || directory.facts().ofSearch()
                || !run.checks().contains("nodes")
                || Goal.in(run.history()).isEmpty()) {
            return judgement;
        }
        List<Finding> findings = new ArrayList<>(judgement.findings());
        findings.add(
                Finding.undecided(
                        "log invariants",
                        UndecidedReason.NOTHING_TO_CHECK,
                        new Verdict.Undecided(
                                "no log has "
                                        + String.join(", or ", unmatched)
                                        + ": check its pattern, or run longer")));
        return new Judgement(findings);
    }

    /// Makes a valid run undecided if it has a planted bug that did not show, because such a run says nothing about the test.
    private static Judgement flagMissedPlantedBug(RunFacts facts, Judgement judgement) {
        if (facts.bug() == null
                || SimulatedSystems.isHarmless(facts.bug())
                || !(judgement.verdict() instanceof Verdict.Valid)) {
            return judgement;
        }
        String sentence = "the planted bug %s did not show in this run".formatted(facts.bug());
        List<String> search = SimulatedSystems.searchFor(facts.bug(), facts.workload());
        if (!search.isEmpty()) {
            sentence += ". Most show in a simulation: " + Program.command(search);
        }
        List<Finding> findings = new ArrayList<>(judgement.findings());
        findings.add(new Finding("planted bug", new Verdict.Undecided(sentence), Map.of()));
        return new Judgement(findings);
    }

    /// Reads the record of a run from its folder.
    public static RunRecord record(RunDirectory directory) {
        RunFacts facts = directory.facts();
        RecordReader reader = new RecordReader(directory, facts);
        // Records of an unknown kind of cluster get the bound for processes.
        ClusterKind cluster = ClusterKind.named(facts.cluster()).orElse(ClusterKind.PROCESS);
        long healing = cluster.healing().toNanos();
        long origin = facts.originNanos();
        // One test command is many operations, and their check says if they were too few.
        int minimum = facts.workload().equals(OwnLoad.TESTS) ? 0 : MINIMUM_OPERATIONS;
        Expectations expectations =
                new Expectations(facts.neededFaults(), minimum, origin, healing);
        return new RunRecord(
                reader.history(),
                reader.nodes(),
                facts.checks(),
                expectations,
                reader.state(),
                UserChecks.of(directory),
                reader.logged());
    }

    /// Judges a run whose record is only its history, and reports it as a history.
    public static JudgedRun runWithoutFolder(RunRecord run, Path page, Bounds bounds) {
        return report(
                run.history(), new Judge().judge(run, bounds), page, TextReport::ofHistory, null);
    }

    /// Judges a history from any source with one check.
    ///
    /// @param page the file for the report page; null: none
    /// @throws IllegalArgumentException if the history has operations that the check does not know
    public static JudgedRun history(
            History history, String check, @Nullable Path page, Judge judge, Bounds bounds) {
        return history(history, HistoryChecks.DEFAULT.select(check, history), page, judge, bounds);
    }

    /// The same for exactly these checks.
    public static JudgedRun history(
            History history, List<String> checks, @Nullable Path page, Judge judge, Bounds bounds) {
        return history(
                history, checks, List.of(), page, judge, bounds, TextReport::ofHistory, null);
    }

    /// The same for a history that was read from this file or folder, which its page names.
    public static JudgedRun historyIn(
            HistorySource source,
            History history,
            List<String> checks,
            @Nullable Path page,
            Judge judge,
            Bounds bounds) {
        return history(
                history, checks, List.of(), page, judge, bounds, TextReport::ofHistory, source);
    }

    /// The same for a check that has no registered name.
    public static JudgedRun history(
            History history, Check check, @Nullable Path page, Bounds bounds) {
        return history(history, List.of(check.name()), List.of(check), page, bounds);
    }

    /// The same for several checks, some of which are not registered or replace registered ones.
    public static JudgedRun history(
            History history,
            List<String> checks,
            List<Check> ownChecks,
            @Nullable Path page,
            Bounds bounds) {
        return history(
                history, checks, ownChecks, page, new Judge(), bounds, TextReport::ofHistory, null);
    }

    /// As [#historyIn], for a row of a table: its text is only the sentence of the verdict.
    public static JudgedRun historyInOneLine(
            HistorySource source,
            History history,
            List<String> checks,
            @Nullable Path page,
            Judge judge,
            Bounds bounds) {
        return history(
                history,
                checks,
                List.of(),
                page,
                judge,
                bounds,
                (same, judgement) -> judgement.verdict().sentence(),
                source);
    }

    private static JudgedRun history(
            History history,
            List<String> checks,
            List<Check> ownChecks,
            @Nullable Path page,
            Judge judge,
            Bounds bounds,
            BiFunction<History, Judgement, String> report,
            @Nullable HistorySource source) {
        RunRecord run =
                new RunRecord(
                        history,
                        List.of(),
                        checks,
                        Expectations.none(),
                        RecordState.unknown(),
                        ownChecks);
        Judgement judgement =
                new Judgement(
                                checks.stream()
                                        .map(check -> judge.check(check, run, bounds))
                                        .toList())
                        .worstFirst();
        return report(history, judgement, page, report, source);
    }

    private static JudgedRun report(
            History history,
            Judgement judgement,
            @Nullable Path page,
            BiFunction<History, Judgement, String> report,
            @Nullable HistorySource source) {
        Thread.interrupted();
        if (page != null) {
            Folders.write(
                    page,
                    source == null
                            ? HtmlReport.ofHistory(null, history, judgement, Guidance.NONE)
                            : HtmlReport.ofHistory(
                                    source.path(), history, judgement, source.guide(judgement)));
        }

        String text = report.apply(history, judgement);
        return new JudgedRun(
                judgement, history.size(), history.notes(), text, text, List.of(), page);
    }

    /// The same with one more note, which its stored reports do not have.
    public JudgedRun withNote(String note) {
        return new JudgedRun(
                judgement,
                operations,
                Stream.concat(notes.stream(), Stream.of(note)).toList(),
                text + formatNote(note),
                brief + formatNote(note),
                story,
                report);
    }

    /// Reads the summary of its record. If the reports could not be written, the summary still gets the verdict.
    public RunSummary summarize(RunDirectory directory) {
        RunSummary stored = RunSummary.read(directory);
        Summary own = Summary.of(judgement);
        return report == null ? stored.withVerdict(own.verdict(), own.sentence()) : stored;
    }

    public int exitCode() {
        return judgement.verdict().exitCode();
    }

    public void print(PrintWriter out, boolean json) {
        if (json) {
            out.println(json());
        } else {
            out.print(text);
            if (report != null) {
                out.println("report: " + report);
            }
            if (text.lines().count() > 1) {
                // A reader who scrolled to the end needs the verdict there.
                Findings.listLimits(judgement).forEach(out::println);
                out.println(lastLine());
            }
        }
        out.flush();
    }

    /// Prints the short form of a recorded run, which ends with its report, the command that repeats it, and its verdict.
    public void printBriefly(PrintWriter out, RunDirectory directory) {
        if (brief.equals(text)) {
            print(out, /* json= */ false);
            return;
        }
        out.print(brief);
        out.println("report: " + report);
        out.println(
                Secrets.KNOWN.masked(
                        Printable.line(
                                NextSteps.listFor(directory, judgement).getFirst().toLine())));
        out.println(Findings.shortenLimits(lastLine(), judgement));
        out.flush();
    }

    /// The verdict with its sentence, below a report that has the rows. Its secrets are masked.
    public String lastLine() {
        Summary summary = Summary.of(judgement);
        String sentence = Summary.withoutRows(summary.sentence(), judgement);
        String remarks =
                describeEnvironment()
                        .filter(remark -> !sentence.contains(remark))
                        .map(remark -> "; " + Printable.line(remark))
                        .collect(joining());
        return Secrets.KNOWN.masked(
                summary.verdict().toUpperCase(Locale.ROOT) + ": " + sentence + remarks);
    }

    /// The remarks for the last line: what may have kept the run from a verdict, and what has slowed it down. A valid run has
    /// them as bounds.
    private Stream<String> describeEnvironment() {
        return switch (judgement.verdict()) {
            case Verdict.Valid ignored -> Stream.empty();
            case Verdict.Violated ignored ->
                    judgement.slowdown().map(slow -> Overload.PHRASE).stream();
            case Verdict.Undecided undecided ->
                    Stream.concat(
                            judgement.incidents().stream().limit(MAX_NAMED_INCIDENTS),
                            judgement.slowdown().stream()
                                    .filter(_ -> !undecided.sentence().contains(Overload.PHRASE)));
        };
    }

    public ObjectNode json() {
        ObjectNode verdict = VerdictJson.toJson(judgement);
        if (report != null) {
            verdict.put("report", report.toString());
        }
        if (!notes.isEmpty()) {
            notes.forEach(verdict.putArray("notes")::add);
        }
        return verdict;
    }
}
