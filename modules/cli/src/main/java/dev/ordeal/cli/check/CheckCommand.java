package dev.ordeal.cli.check;

import static dev.ordeal.workloads.session.ExitCode.BAD_ARGUMENTS;

import dev.ordeal.checker.bounds.Bounds;
import dev.ordeal.checker.linear.Linearizability;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.MasterOption;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.PluginsOption;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.ShardOption;
import dev.ordeal.cli.terminal.VerboseOption;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.files.JUnitReport;
import dev.ordeal.results.report.findings.EvidenceGraph;
import dev.ordeal.results.site.ResultsSite;
import dev.ordeal.workloads.campaign.Shard;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Checks recorded histories of any system, or checks an earlier run again.",
            "It prints a report for one input, and a table for several."
        },
        exitCodeListHeading =
                "%nExit codes (with several inputs, the first that applies to any of them):%n",
        exitCodeList = {
            "1:violated",
            "255:the tool itself failed",
            "254:bad arguments, or an input that cannot be checked (the others are still checked)",
            "2:undecided",
            "0:valid"
        },
        footer = {
            "",
            "Ctrl-C stops the check and prints the results so far. The remaining inputs are undecided.",
            "",
            "Examples:",
            "  ordeal check history.jsonl --model register",
            "  ordeal check store/*/history.edn --model cas-register --tuples",
            "  ordeal check histories/ --model list-append --consistency serializable",
            "  ordeal check results/latest"
        })
public final class CheckCommand extends OrdealCommand {
    private static final Set<String> OUTPUT_OPTIONS =
            Set.of(
                    "--json",
                    "--verbose",
                    "--html",
                    "--graph",
                    "--junit",
                    "--results",
                    "--shard",
                    "--master");

    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            converter = RunPath.class,
            description = {
                "A history file, checked against --model. Each line is a JSON object with time, process, type, f, key and value, unless the file has another --format.",
                "A run, checked as it was originally: its directory, its name, or a unique part of the name.",
                "Any other directory: every run and history in it."
            })
    private List<Path> paths;

    @Mixin private PromiseOptions promise = new PromiseOptions();
    @Mixin private HistoryFiles files = new HistoryFiles();
    @Mixin PluginsOption plugins;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            completionCandidates = Engines.class,
            description =
                    "The linearizability algorithm: ${COMPLETION-CANDIDATES}. auto picks one for each key, and the report says which and why. Default: ${DEFAULT-VALUE}.")
    private String engine = Linearizability.AUTO;

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            defaultValue = "60s",
            description =
                    "The time limit for each input. An input that takes longer is undecided. Explaining a violation may take 10s more. Default: ${DEFAULT-VALUE}.")
    private Duration timeLimit = Bounds.defaults().time();

    @Option(
            names = "--json",
            description = "Print only JSON on standard output, one line per input.")
    private boolean json;

    @Mixin private VerboseOption verbose = new VerboseOption();

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description =
                    "Write the report as an HTML page to this file. For several inputs it is a directory, with one page for each.")
    private @Nullable Path html;

    @Option(
            names = "--graph",
            paramLabel = "FILE",
            description =
                    "Write the operations that prove a violation as a graph, for Graphviz (FILE.dot) or other tools (FILE.graphml). Only for one history.")
    private @Nullable Path graph;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description =
                    "Write the results as JUnit XML for CI: a test suite for each input, a test case for each check.")
    private @Nullable Path junit;

    @Mixin private ShardOption shard = new ShardOption();

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "The directory for the results of --shard. Default: ${DEFAULT-VALUE}.")
    private Path results = Path.of("results");

    @Mixin private MasterOption master = new MasterOption();

    private Map<String, List<String>> judgingOptions = Map.of();

    static final class Engines extends Choices {
        Engines() {
            super(() -> joined(List.of(Linearizability.AUTO), Linearizability.engines()));
        }
    }

    static CheckCommand of(List<Path> paths, boolean json) {
        CheckCommand command = new CheckCommand();
        command.paths = paths;
        command.json = json;
        return command;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (paths.size() == 1 && RunPath.isRun(paths.getFirst())) {
            plugins.loadThoseOf(paths.getFirst());
        }
        judgingOptions = listJudgingOptions();
        new Engines().require("engine", engine);
        files.validate();
        paths.forEach(files::requireSearchable);
        Optional<String> check = promise.check();
        promise.requireFitting(files);
        if (!engine.equals(Linearizability.AUTO) && check.isPresent() && !promise.linearizable()) {
            throw new WrongArgument("--engine is only for histories that must be linearizable");
        }
        if (graph != null && !EvidenceGraph.isNamed(graph)) {
            throw new WrongArgument("--graph %s must end with .dot or .graphml", graph);
        }
        requireReplaceable("--html", html);
        requireReplaceable("--junit", junit);
        if (isDivided() && (html != null || graph != null)) {
            throw new WrongArgument(
                    "--html and --graph cannot be combined with --shard or --master: check the inputs of interest separately");
        }
        Optional<Integer> elsewhere = master.answerElsewhere();
        return elsewhere.isPresent() ? elsewhere.get() : answer(check.orElse(""), out(), err());
    }

    /// Refuses to write a report over a file of another kind. After `ordeal check --html *.jsonl`, that would be the first history.
    private static void requireReplaceable(String option, @Nullable Path report)
            throws IOException {
        if (report == null
                || !Files.isRegularFile(report)
                || report.toString().matches("(?i).*\\.(html?|xml)|/dev/.*")) {
            return;
        }
        try (InputStream in = Files.newInputStream(report)) {
            int first = in.read();
            WrongArgument.when(
                    first != -1 && first != '<',
                    "%s would overwrite %s, which is not a report: name another file",
                    option,
                    report);
        }
    }

    /// Lists the options that the user has given, except those that only say where the work is done or where its results go.
    private Map<String, List<String>> listJudgingOptions() {
        Map<String, List<String>> options = new LinkedHashMap<>();
        for (OptionSpec option : commandLine().getParseResult().matchedOptions()) {
            if (!OUTPUT_OPTIONS.contains(option.longestName())) {
                options.put(
                        option.longestName(),
                        option.arity().max() == 0
                                ? List.of()
                                : List.copyOf(option.originalStringValues()));
            }
        }
        return options;
    }

    private boolean isDivided() {
        return shard.isGiven() || master.isGiven();
    }

    /// @param check the name of the check for histories; empty if all inputs are runs, whose records name their checks
    int answer(String check, PrintWriter out, PrintWriter err) {
        InputJudge.Settings settings =
                new InputJudge.Settings(
                        check,
                        promise.others(),
                        files,
                        engine,
                        timeLimit,
                        json,
                        junit != null,
                        verbose.showsLists(),
                        judgingOptions);
        InputJudge judge = new InputJudge(settings, Path.of(""), out, err);
        List<Row> rows = new ArrayList<>();
        List<Input> all =
                Input.under(
                        paths,
                        (path, problem) -> rows.add(judge.unusable(path, problem, BAD_ARGUMENTS)),
                        (path, others) -> judge.report(path + ": " + others));
        String hint = "%s is a history: name its model, for example --model register";
        all.forEach(it -> WrongArgument.when(check.isEmpty() && !it.run(), hint, it.path()));
        List<Input> inputs = shard.of(all, CheckCommand::part);
        if (!shard.isFirst()) {
            rows.clear(); // What is no input belongs to the first shard.
        }
        boolean alone = !isDivided() && inputs.size() == 1 && rows.isEmpty();
        WrongArgument.when(
                graph != null && (!alone || inputs.getFirst().run()), "--graph is for one history");
        Map<Input, Path> pages = pages(inputs, alone);
        if (master.isGiven()) {
            rows.addAll(judge.elsewhere(inputs, master.campaign()));
        } else {
            rows.addAll(judge.here(inputs, it -> judge.row(it, pages.get(it), graph, alone)));
        }
        updateSites(inputs, judge);
        if (!alone && !json && !inputs.isEmpty()) {
            ResultTable.print(rows, html, out);
        }
        writeJUnit(rows);
        Map<String, Object> work =
                Map.of(
                        "paths", paths.stream().map(Path::toString).toList(),
                        "inputs", all.size(),
                        "check", check,
                        "others", promise.others().toString(),
                        "reading", files.toString(),
                        "engine", engine,
                        "timeLimit", timeLimit.toString());
        shard.write("check", work, rows, results, "check", err);
        return ResultTable.worst(rows).number();
    }

    private static List<Input> part(List<Input> all, Shard shard) {
        Shard.Part numbers = shard.part(all.size(), "inputs");
        return all.subList((int) numbers.from(), (int) numbers.to());
    }

    private void updateSites(List<Input> inputs, InputJudge judge) {
        if (inputs.stream().noneMatch(Input::run)) {
            // Loading the classes of the site would take longer than judging a small history.
            return;
        }
        try {
            ResultsSite.update(
                    inputs.stream()
                            .filter(Input::run)
                            .map(run -> RunDirectory.open(run.path()))
                            // A run that was copied elsewhere may be in a folder that is not ours.
                            .filter(run -> run.results().filter(ResultsSite::exists).isPresent())
                            .toList());
        } catch (RecordException e) {
            judge.report(String.valueOf(e.getMessage()));
        }
    }

    private void writeJUnit(List<Row> rows) {
        if (junit == null) {
            return;
        }
        try {
            Files.writeString(junit, JUnitReport.suites(rows.stream().map(Row::junit).toList()));
        } catch (IOException e) {
            throw new WrongArgument("--junit %s cannot be written", junit);
        }
    }

    private Map<Input, Path> pages(List<Input> inputs, boolean alone) {
        Map<Input, Path> pages = new HashMap<>();
        if (html == null || inputs.isEmpty()) {
            return Collections.unmodifiableMap(pages);
        }
        if (alone && !Files.isDirectory(html)) {
            return Map.of(inputs.getFirst(), html);
        }
        try {
            Files.createDirectories(html);
        } catch (IOException e) {
            throw new WrongArgument(
                    "--html %s must be a directory because there are several inputs, but it cannot be created",
                    html);
        }
        Set<String> taken = new HashSet<>();
        for (Input input : inputs) {
            String name = input.path().normalize().toString().replaceAll("^[./]+|[^\\w.-]+", "-");
            String stem = name.replaceFirst("^-", "");
            String free = stem;
            for (int number = 2; !taken.add(free); number++) {
                free = stem + "-" + number;
            }
            pages.put(input, html.resolve(free + ".html"));
        }
        return Collections.unmodifiableMap(pages);
    }
}
