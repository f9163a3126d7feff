package dev.ordeal.cli.check;

import static dev.ordeal.workloads.session.ExitCode.BAD_ARGUMENTS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.checker.Finding;
import dev.ordeal.checker.Judge;
import dev.ordeal.checker.Judgement;
import dev.ordeal.checker.Verdict;
import dev.ordeal.checker.VerdictJson;
import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.data.Start;
import dev.ordeal.checker.history.History;
import dev.ordeal.checker.history.HistoryFormatException;
import dev.ordeal.checker.history.Printable;
import dev.ordeal.checker.judge.HistoryChecks;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.results.record.QuotedSecrets;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.files.JUnitReport;
import dev.ordeal.results.report.findings.EvidenceGraph;
import dev.ordeal.results.report.summary.Summary;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.campaign.Units;
import dev.ordeal.workloads.session.EnvironmentFailures;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.HistorySource;
import dev.ordeal.workloads.session.JudgedRun;
import dev.ordeal.workloads.session.StoredSecrets;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Judges inputs, and prints results that are JSON or the only one; others are printed as a table later. Any thread may call it.
record InputJudge(InputJudge.Settings settings, Path folder, PrintWriter out, PrintWriter err) {
    /// @param options those of the command line that bear on a verdict, for the command on the page of a history
    record Settings(
            String check,
            HistoryChecks others,
            HistoryFiles files,
            String engine,
            Duration timeLimit,
            boolean json,
            boolean junit,
            boolean showsLists,
            Map<String, List<String>> options)
            implements Serializable {}

    /// Inputs that a worker judges one after the other. It reads them itself, so they must be at the same place on each machine.
    private record Unit(List<String> inputs, String folder, Settings settings)
            implements Campaign.Unit<Unit.Results> {
        /// @param out what the worker would have printed
        record Results(List<Row> rows, long workedNanos, String out, String err)
                implements Serializable {}

        @Override
        public Results carryOut() {
            long began = System.nanoTime();
            StringWriter out = new StringWriter();
            StringWriter err = new StringWriter();
            PrintWriter printed = new PrintWriter(out, true);
            PrintWriter reported = new PrintWriter(err, true);
            InputJudge judge = new InputJudge(settings, Path.of(folder), printed, reported);
            List<Row> rows = new ArrayList<>();
            for (String name : inputs) {
                Path path = Path.of(name);
                List<Input> found =
                        Input.under(
                                List.of(judge.folder.resolve(path)),
                                (place, problem) ->
                                        rows.add(judge.unusable(path, problem, BAD_ARGUMENTS)),
                                (place, others) -> {});
                for (Input input : found) {
                    Input named = new Input(path, input.run(), input.bytes());
                    rows.add(judge.row(named, null, null, false));
                }
            }
            return new Results(rows, System.nanoTime() - began, out.toString(), err.toString());
        }
    }

    List<Row> here(List<Input> inputs, Function<Input, Row> row) {
        Function<Input, Row> leftOut = input -> interrupted(input.path());
        try (var batch = new Batch<>(inputs, row, leftOut, err, Output.isErrorTerminal())) {
            return batch.judge();
        }
    }

    List<Row> elsewhere(List<Input> inputs, Campaign others) {
        List<Row> rows = new ArrayList<>();
        List<String> paths = inputs.stream().map(input -> input.path().toString()).toList();
        String here = folder.toAbsolutePath().toString();
        Units.Cut<Unit> cut =
                (a, b) -> new Unit(List.copyOf(paths.subList((int) a, (int) b)), here, settings);
        Units<Unit> units = new Units<>(inputs.size(), others.unit(), cut);
        Predicate<Unit.Results> printed =
                done -> {
                    units.took(done.rows().size(), done.workedNanos());
                    out.append(done.out()).flush();
                    err.append(done.err()).flush();
                    return rows.addAll(done.rows());
                };
        try {
            others.run(units, printed);
        } catch (InterruptedException e) {
            throw new IllegalStateException("no code interrupts the main thread", e);
        }
        return rows;
    }

    Row row(Input input, @Nullable Path page, @Nullable Path graph, boolean alone) {
        Path path = input.path();
        Path file = folder.resolve(path);
        Judge judge = new Judge(settings.engine);
        Bounds all = Bounds.defaults().withTime(settings.timeLimit);
        Bounds bounds = alone ? all : input.beside(all);
        try {
            if (input.run()) {
                RunDirectory run = RunDirectory.open(file);
                JudgedRun judged = JudgedRun.again(run, page, judge, bounds);
                String suite = settings.junit ? toSuite(run, judged) : "";
                boolean isBrief = alone && !settings.json && !settings.showsLists;
                if (isBrief) {
                    judged.printBriefly(out, run);
                }
                return row(path, judged, suite, alone && !isBrief);
            }
            if (RunPath.isRun(file.resolveSibling(""))) {
                StoredSecrets.registerFor(file);
            }
            Optional<String> doubt = settings.files.doubt(file);
            if (doubt.isPresent()) {
                if (alone && !settings.json) {
                    say(out, "UNDECIDED: " + doubt.get());
                }
                return undecided(path, settings.check, doubt.get());
            }
            Start start = Start.of(settings.check, settings.files.read(file, settings.check));
            History history = start.history();
            List<String> checks = settings.others.select(start.check(), history);
            HistorySource source = new HistorySource(path, settings.options);
            JudgedRun judged =
                    alone
                            ? JudgedRun.historyIn(source, history, checks, page, judge, bounds)
                            : JudgedRun.historyInOneLine(
                                    source, history, checks, page, judge, bounds);
            Judgement judgement = judged.judgement();
            if (graph != null) {
                EvidenceGraph.write(graph, history, judgement);
            }
            String suite = settings.junit ? JUnitReport.suite("" + path, history, judgement) : "";
            return row(path, judged, suite, alone);
        } catch (UncheckedIOException | HistoryFormatException | IllegalArgumentException e) {
            return e.getCause() instanceof ClosedByInterruptException
                    ? interrupted(path)
                    : unusable(path, Failure.inOneLine(e), BAD_ARGUMENTS);
        } catch (IOException | RecordException | OutOfMemoryError e) {
            return unusable(
                    path,
                    Failure.inOneLine(e),
                    EnvironmentFailures.isShortage(e) ? ExitCode.UNDECIDED : ExitCode.FAILED);
        } catch (RuntimeException | StackOverflowError e) {
            // An error must not hide the results of the other inputs.
            String details = Failure.details(e, List.of("check", path.toString()));
            return unusable(path, Failure.inOneLine(e) + details, ExitCode.FAILED);
        }
    }

    /// Returns the stored JUnit XML of a run, unless the check has had to leave the old one.
    private static String toSuite(RunDirectory run, JudgedRun judged) throws IOException {
        return QuotedSecrets.isComplete(run)
                ? JUnitReport.asSuite(run.junit())
                : JUnitReport.suite(
                        run.path().getFileName().toString(),
                        JudgedRun.record(run).history(),
                        judged.judgement());
    }

    private Row row(Path path, JudgedRun judged, String suite, boolean printsText) {
        if (settings.json) {
            say(out, judged.json().put("path", path.toString()).toString());
        } else if (printsText) {
            judged.print(out, false);
        }
        Summary summary = Summary.of(judged.judgement());
        return new Row(
                path.toString(),
                String.format(Locale.ROOT, "%,d", judged.operations()),
                summary.verdict(),
                summary.engine(),
                String.format(Locale.ROOT, "%,d", summary.millis()),
                summary.sentence(),
                judged.notes(),
                ExitCode.of(judged.judgement().verdict()),
                suite);
    }

    Row unusable(Path path, String problem, ExitCode code) {
        report(path + ": " + problem);
        if (settings.json) {
            ObjectNode error = JsonNodeFactory.instance.objectNode();
            error.put("path", path.toString()).put("error", problem).put("exitCode", code.number());
            say(out, error.toString());
        }
        return notJudged(path, "not checked", problem, code);
    }

    private Row interrupted(Path path) {
        return undecided(path, "interrupted", "it was interrupted before it was checked");
    }

    private Row undecided(Path path, String check, String why) {
        Verdict verdict = new Verdict.Undecided(why);
        if (settings.json) {
            Finding finding = new Finding(check, verdict, Map.of());
            ObjectNode said = VerdictJson.toJson(new Judgement(List.of(finding)));
            say(out, said.put("path", path.toString()).toString());
        }
        return notJudged(path, verdict.label(), verdict.sentence(), ExitCode.of(verdict));
    }

    private static Row notJudged(Path path, String verdict, String why, ExitCode code) {
        String suite = JUnitReport.notJudged(path.toString(), why);
        return new Row(path.toString(), "–", verdict, "", "–", why, List.of(), code, suite);
    }

    void report(String problem) {
        say(err, "ordeal: " + problem);
    }

    private synchronized void say(PrintWriter where, String line) {
        where.println(Printable.line(line));
    }
}
