package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.realbugs.Application;
import dev.ordeal.benchmarks.realbugs.Board;
import dev.ordeal.benchmarks.realbugs.ExploredBug;
import dev.ordeal.benchmarks.realbugs.ExploredHunt;
import dev.ordeal.benchmarks.realbugs.ExploredResult;
import dev.ordeal.benchmarks.realbugs.RealBug;
import dev.ordeal.benchmarks.realbugs.RealBugHunt;
import dev.ordeal.benchmarks.realbugs.RealBugs;
import dev.ordeal.benchmarks.realbugs.Result;
import dev.ordeal.cli.night.BugSearch;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal real-bugs`: searches for real bugs in released versions of other systems.
@Command(
        name = "real-bugs",
        description = {
            "Searches for real bugs in released versions of other systems.",
            "For each bug it tests a version or mode that has the bug until it finds a violation, and then one that does not have it, where it must find none.",
            "It saves the table as a Markdown page and as JSON. Bugs that are not selected keep their earlier results."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every bug was found, and there was no false alarm",
            "1:a false alarm: a violation in a version or mode without the bug",
            "2:a bug was not found, a control is undecided, or this machine cannot run its system",
            "254:bad arguments",
            "255:the tool itself failed"
        })
public final class BoardCommand implements Callable<Integer>, BugSearch.Command {
    @Spec private CommandSpec command;

    @Option(
            names = "--rows",
            paramLabel = "ID",
            split = ",",
            description =
                    "Only these bugs. An unknown ID prints all IDs. Default: all but those for ordeal explore.")
    private List<String> only = List.of();

    @Option(
            names = "--budget",
            paramLabel = "DURATION",
            defaultValue = "3m",
            converter = Durations.class,
            description = "The time limit for each search. Default: ${DEFAULT-VALUE}.")
    private Duration budget;

    @Option(
            names = "--hunts",
            paramLabel = "N",
            defaultValue = "3",
            description =
                    "The number of searches for each bug. 0: only runs without the bug. Default: ${DEFAULT-VALUE}.")
    private int hunts;

    @Option(
            names = "--quiet",
            paramLabel = "DURATION",
            defaultValue = "60s",
            converter = Durations.class,
            description =
                    "The duration of load and faults in runs without the bug. 0s: no such runs. Default: ${DEFAULT-VALUE}.")
    private Duration quiet;

    @Option(
            names = "--parallel",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "The number of bugs that are tested at the same time. Default: ${DEFAULT-VALUE}.")
    private int parallel;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed of the first run for each bug. Default: ${DEFAULT-VALUE}.")
    private long seed;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            defaultValue = "results",
            description =
                    "The directory for the records of runs with a violation. Default: ${DEFAULT-VALUE}.")
    private Path results;

    @Option(
            names = "--page",
            paramLabel = "FILE",
            description =
                    "The file for the page. The JSON is saved beside it. Default: real-bugs.md in the directory --results.")
    private Path page;

    @Option(
            names = "--programs",
            paramLabel = "DIR",
            defaultValue = "programs",
            description =
                    "A directory with old versions that are not on the PATH, as in DIR/etcd-3.4.16/bin. Applications are installed there. Default: ${DEFAULT-VALUE}.")
    private Path programs;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description = "The maximum number of tries of each search by ordeal explore.")
    private long maxTries = Long.MAX_VALUE;

    @Option(
            names = "--install",
            paramLabel = "VERSION",
            description =
                    "Only install this version of one row's application, and print the command that searches it.")
    private @Nullable String versionToInstall;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        WrongArgument.when(maxTries < 1, "--tries must be at least 1");
        Searches searches = new Searches();
        if (versionToInstall != null) {
            return install(versionToInstall);
        }
        List<Result> now = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
            var done = new ExecutorCompletionService<Result>(threads);
            for (String bug : searches.bugs()) {
                var _ = done.submit(() -> searches.search(bug, budget, quiet));
            }
            while (now.size() < searches.bugs().size()) {
                now.add(done.take().get());
            }
        }
        List<ExploredResult> explored = new ArrayList<>();
        for (ExploredBug bug : ExploredBug.all()) {
            if (only.contains(bug.id())) {
                explored.add(searches.explore(bug));
            }
        }
        PrintWriter out = command.commandLine().getOut();
        out.println("saved: " + searches.file);
        if (now.stream().anyMatch(Result::alarm)
                || explored.stream().anyMatch(ExploredResult::alarm)) {
            return 1;
        }
        List<String> undecided =
                Stream.concat(
                                now.stream().filter(Result::undecided).map(Result::bug),
                                explored.stream()
                                        .filter(ExploredResult::undecided)
                                        .map(ExploredResult::bug))
                        .toList();
        if (!undecided.isEmpty()) {
            out.println("undecided: " + String.join(", ", undecided));
        }
        if (hunts == 0) {
            return undecided.isEmpty() ? 0 : 2;
        }
        long found =
                now.stream().filter(Result::found).count()
                        + explored.stream().filter(ExploredResult::found).count();
        int hunted = now.size() + explored.size();
        out.println("%s of %s bugs found".formatted(found, hunted));
        return found == hunted && undecided.isEmpty() ? 0 : 2;
    }

    private int install(String version) {
        WrongArgument.when(
                !version.matches("\\d+\\.\\d[\\w.-]*"),
                "--install needs a version such as 1.2.3, not \"%s\"",
                version);
        Application application =
                ExploredBug.all().stream()
                        .filter(bug -> only.equals(List.of(bug.id())))
                        .findFirst()
                        .flatMap(bug -> Application.named(bug.faulty().system()))
                        .orElseThrow(() ->
                                new WrongArgument(
                                        "--install needs --rows with one bug of an application"));
        try {
            Path description = application.install(version, programs);
            command.commandLine()
                    .getOut()
                    .println(
                            Program.command(
                                    List.of(
                                            "explore",
                                            "operations",
                                            "--system",
                                            description.toString())));
            return 0;
        } catch (IOException e) {
            command.commandLine().getErr().println("not installed: " + e.getMessage());
            return 2;
        }
    }

    @Override
    public List<String> choosing(List<String> subjects) {
        String rows = String.join(",", subjects);
        return rows.equals("all") ? List.of() : List.of("--rows", rows);
    }

    @Override
    public List<String> choosingOne(List<String> subjects, String bug) {
        return List.of("--rows", bug);
    }

    /// The same search for one bug at a time.
    @Override
    public BugSearch inParts() throws IOException {
        WrongArgument.when(
                ExploredBug.all().stream().anyMatch(bug -> only.contains(bug.id())),
                "in a suite, a row for ordeal explore is a campaign of the kind explore");
        return new Searches();
    }

    /// The searches so far. Each result is saved at once, because the whole table may take hours.
    private final class Searches implements BugSearch {
        private final Path file = page == null ? results.resolve("real-bugs.md") : page;
        private final Path json = Path.of(file.toString().replaceFirst("(\\.md)?$", ".json"));
        private final ExploredHunt untold =
                new ExploredHunt(
                        command.root().userObject().getClass(), results, programs, maxTries);
        private Board board;

        Searches() throws IOException {
            Choices rows =
                    new Choices(() ->
                            Stream.concat(
                                            RealBugs.ALL.stream().map(RealBug::id),
                                            ExploredBug.all().stream().map(ExploredBug::id))
                                    .toList());
            only.forEach(id -> rows.require("row", id));
            board = earlier(json);
        }

        @Override
        public List<String> bugs() {
            return RealBugs.ALL.stream()
                    .map(RealBug::id)
                    .filter(id -> only.isEmpty() || only.contains(id))
                    .toList();
        }

        @Override
        public ExitCode search(String bug, Duration limit)
                throws IOException, InterruptedException {
            long most = budget.multipliedBy(hunts).plus(quiet).toMillis();
            double part = Math.min(1, limit.toMillis() / (double) Math.max(1, most));
            Result result = search(bug, part(budget, part), part(quiet, part));
            if (result.alarm()) {
                return ExitCode.VIOLATED;
            }
            if (result.remark() != null) {
                return ExitCode.FAILED;
            }
            return (hunts == 0 || result.found()) && !result.undecided()
                    ? ExitCode.VALID
                    : ExitCode.UNDECIDED;
        }

        private static Duration part(Duration time, double part) {
            return Duration.ofMillis((long) (time.toMillis() * part));
        }

        /// Called on any thread.
        Result search(String bug, Duration time, Duration without)
                throws IOException, InterruptedException {
            RealBug searched =
                    RealBugs.ALL.stream()
                            .filter(it -> it.id().equals(bug))
                            .findFirst()
                            .orElseThrow();
            Result result = new RealBugHunt(hunts, time, without, results).run(searched, seed);
            save(result);
            return result;
        }

        ExploredResult explore(ExploredBug bug) throws IOException {
            ExploredResult result;
            try {
                result = untold.run(bug, seed, hunts, budget, quiet);
            } catch (IOException e) {
                save(bug.id(), "not run: " + e.getMessage(), board);
                return new ExploredResult(bug.id(), List.of(), null);
            }
            save(bug.id(), result.summary(), board.withExplored(result));
            return result;
        }

        private synchronized void save(Result result) throws IOException {
            save(result.bug(), result.summary(), board.with(result));
        }

        private void save(String bug, String summary, Board newer) throws IOException {
            PrintWriter out = command.commandLine().getOut();
            out.printf("%-26s %s%n", bug, summary);
            out.flush();
            board = newer;
            Files.createDirectories(file.toAbsolutePath().getParent());
            board.write(json);
            Files.writeString(file, board.page());
        }
    }

    private Board earlier(Path json) throws IOException {
        try {
            return Board.read(json, Machine.description());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), String.valueOf(e.getMessage()));
        }
    }
}
