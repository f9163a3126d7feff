package dev.ordeal.cli.run;

import dev.ordeal.checker.Bound;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.linear.Plural;
import dev.ordeal.cli.results.FaultTotals;
import dev.ordeal.cli.results.RunTable;
import dev.ordeal.cli.terminal.ProgressLine;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.record.Secrets;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.results.report.findings.MistakeTable;
import dev.ordeal.results.report.text.BriefLines;
import dev.ordeal.results.report.text.RunEnding;
import dev.ordeal.results.site.Run;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.JudgedRun;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Shows a series of seeds on the terminal. The short form names only the first runs that are not valid, and ends with the totals.
final class SeriesPrinter {
    private static final int MAX_NAMED_RUNS = 3;
    private static final int MAX_LINES = 7;
    private static final int MAX_LINES_PER_TOPIC = 3;

    private final RecordOptions terminal;
    private final PrintWriter messages;
    private final boolean showsLists;
    private final String command;
    private final long seeds;
    private final ProgressLine progress;
    private final AtomicBoolean isAnnounced = new AtomicBoolean();

    /// The runs that have ended on this machine, but are not printed yet.
    private final Map<String, JudgedRun> judgedByName = new ConcurrentHashMap<>();

    private MistakeTable mistakes = new MistakeTable(List.of());
    private long finishedRuns;
    private int runsNotValid;
    private boolean hasShownViolation;

    /// @param command repeats the whole series
    SeriesPrinter(RecordOptions terminal, String command, long seeds) {
        this.terminal = terminal;
        this.messages = terminal.messages();
        this.showsLists = terminal.showsLists();
        this.command = command;
        this.seeds = seeds;
        this.progress = new ProgressLine(messages);
    }

    /// Creates and announces a run. Any thread may call it.
    TerminalRun begin(Scenario scenario, String repeat, SessionOptions options) {
        // A run in `sim` ends within moments, so the progress of the series is enough.
        boolean isQuiet = !showsLists && scenario.spec().cluster() == ClusterKind.SIM;
        PrintWriter progressOut = isQuiet ? new PrintWriter(Writer.nullWriter()) : messages;
        TerminalRun run = new TerminalRun(terminal, scenario, repeat, options, progressOut);
        if (showsLists) {
            run.announce(repeat);
        } else if (!isAnnounced.getAndSet(true)) {
            run.announce(command);
        }
        return run;
    }

    /// Keeps the judgement of a run until it is [printed][#print]. Any thread may call it.
    void keep(String name, JudgedRun judged) {
        judgedByName.put(name, judged);
    }

    /// Shows a finished run.
    ///
    /// @param host the machine that has its record; null: this one
    void print(Run run, RunDirectory directory, @Nullable String host) {
        finishedRuns++;
        JudgedRun judged = judgedByName.remove(run.name());
        if (judged != null) {
            mistakes = mistakes.plus(MistakeTable.of(judged.judgement()));
        }
        ExitCode code = SeveralResults.code(run);
        if (showsLists) {
            printVerdict(run, directory, host);
        } else if (code == ExitCode.VIOLATED && judged != null && !hasShownViolation) {
            hasShownViolation = true;
            progress.close();
            String heading = "seed %s: violated".formatted(run.summary().seed());
            terminal.printViolation(
                    judged.brief().replaceFirst("^VIOLATED", heading), judged, directory);
        } else if (code != ExitCode.VALID && ++runsNotValid <= MAX_NAMED_RUNS) {
            progress.close();
            printVerdict(run, directory, host);
        } else {
            progress.printIfDue("%s of %s seeds done".formatted(finishedRuns, seeds));
        }
        if (terminal.json()) {
            terminal.out().println(RunTable.json(run));
        }
    }

    private void printVerdict(Run run, RunDirectory directory, @Nullable String host) {
        Path record = directory.path();
        Object place = host == null ? record : host + ":" + record.toAbsolutePath();
        messages.println(formatVerdict(run));
        if (host == null && SeveralResults.code(run) == ExitCode.VIOLATED) {
            List<String> notes = directory.facts().reservations();
            notes.forEach(note -> messages.println("  note: " + Printable.line(note)));
        }
        messages.println("  record: " + place);
    }

    private static String formatVerdict(Run run) {
        RunSummary summary = run.summary();
        return "seed %s: %s: %s"
                .formatted(
                        summary.seed(),
                        summary.verdict(),
                        Secrets.KNOWN.masked(summary.sentence()));
    }

    /// Prints the short form of a series that ran in shards, with its worst runs first, and returns its verdict.
    static ExitCode printMerged(List<SeveralResults> parts, PrintWriter out) {
        List<Run> runs = parts.stream().flatMap(part -> part.runs().stream()).toList();
        List<Run> notValid =
                runs.stream()
                        .filter(run -> SeveralResults.code(run) != ExitCode.VALID)
                        .sorted(
                                Comparator.comparing(
                                        run -> SeveralResults.code(run) != ExitCode.VIOLATED))
                        .toList();
        for (Run run : notValid.stream().limit(MAX_NAMED_RUNS).toList()) {
            out.println(Printable.line(formatVerdict(run)));
            out.println("  record: " + Printable.line(run.name()));
        }
        SeveralResults.Total total = SeveralResults.addUp(parts, /* isWhole= */ true);
        BriefLines lines = new BriefLines(MAX_LINES);
        lines.add(describeLoad(runs));
        total.notRun().forEach(lines::add);
        addRest(lines, total, runs, notValid.size());
        lines.toList().forEach(out::println);
        out.println(total.line());
        return total.code();
    }

    /// Adds the bounds of the verdict, and counts the runs and excuses that got no line.
    private static void addRest(
            BriefLines lines, SeveralResults.Total total, List<Run> runs, int runsNotValid) {
        lines.addSome(
                total.bounds().stream().map(Bound::toLine).toList(),
                MAX_LINES_PER_TOPIC,
                BriefLines.BOUNDS);
        lines.count(runsNotValid - MAX_NAMED_RUNS, "more run%s without a valid verdict");
        lines.count(
                runs.stream().mapToInt(run -> run.summary().excuses().size()).sum(),
                BriefLines.EXCUSES);
    }

    /// Prints the end of the series, and returns its verdict.
    ///
    /// @param isWhole false for a shard, whose missing faults may have struck in another one
    ExitCode printEnd(SeveralResults results, boolean isWhole) {
        progress.close();
        if (showsLists) {
            return SeveralResults.print(List.of(results), isWhole, messages);
        }
        SeveralResults.Total total = SeveralResults.addUp(List.of(results), isWhole);
        BriefLines lines = new BriefLines(MAX_LINES);
        lines.add(describeLoad(results.runs()));
        total.notRun().forEach(lines::add);
        if (total.code() != ExitCode.VIOLATED) {
            RunEnding.addMistakes(lines, mistakes, MAX_LINES_PER_TOPIC);
        }
        addRest(lines, total, results.runs(), runsNotValid);
        lines.toList().forEach(messages::println);
        Path page = terminal.results().resolve("index.html");
        if (Files.exists(page)) {
            messages.println("reports: " + page);
        }
        messages.println("to repeat the series: " + command);
        messages.println(total.line());
        return total.code();
    }

    private static String describeLoad(List<Run> runs) {
        long operations =
                runs.stream()
                        .map(run -> run.summary().figures())
                        .filter(Objects::nonNull)
                        .mapToLong(RunSummary.Measured::operations)
                        .sum();
        return "%s with %s, under %s"
                .formatted(
                        Plural.of(runs.size(), "run"),
                        Plural.of(operations, "operation"),
                        RunEnding.describeFaults(FaultTotals.of(runs).effective()));
    }
}
