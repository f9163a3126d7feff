package dev.ordeal.lab.cli.scoreboard;

import dev.ordeal.cli.night.BugSearch;
import dev.ordeal.cli.run.Plans;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.Clusters;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.IgnoreOption;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.lab.bug.Bug;
import dev.ordeal.lab.bug.Bugs;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.lab.scoreboard.Hunt;
import dev.ordeal.lab.scoreboard.OurService;
import dev.ordeal.lab.scoreboard.Recipe;
import dev.ordeal.lab.scoreboard.Row;
import dev.ordeal.lab.scoreboard.Scoreboard;
import dev.ordeal.lab.scoreboard.SimulatedHunt;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.results.record.PrivateFolders;
import dev.ordeal.results.record.RecordException;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal planted-bugs`: measures which planted bugs Ordeal finds, and how fast.
@Command(
        name = "planted-bugs",
        description = {
            "Searches for each planted bug until it is found or --budget runs out.",
            "It also tests the correct service and its slow variants for that time, and must find no violation.",
            "It prints the results as a table, and saves them with more details as JSON."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every bug was found (with --against: every bug that was found then), and there was no false alarm",
            "1:a false alarm: a violation in the correct service or a slow variant",
            "2:a bug was not found",
            "254:bad arguments",
            "255:the tool itself failed"
        })
public final class ScoreboardCommand implements Callable<Integer>, BugSearch.Command {
    /// The name of the correct service in `--bugs`.
    private static final String NONE = "none";

    @Spec private CommandSpec command;

    @Option(
            names = "--cluster",
            paramLabel = "KIND",
            defaultValue = "sim",
            description =
                    "The kind of cluster: sim, process, netns or docker. Default: ${DEFAULT-VALUE}.")
    private String cluster;

    @Option(
            names = "--budget",
            paramLabel = "DURATION",
            defaultValue = "60s",
            converter = Durations.class,
            description = "The time limit for each bug. Default: ${DEFAULT-VALUE}.")
    private Duration budget;

    @Option(
            names = "--bugs",
            paramLabel = "ID",
            split = ",",
            description =
                    "Only these bugs; ordeal bugs lists the IDs. The ID none means the correct service. Default: all.")
    private List<String> only = List.of();

    @Mixin private IgnoreOption ignore;

    @Option(
            names = "--shrink",
            paramLabel = "DURATION",
            defaultValue = "20s",
            converter = Durations.class,
            description =
                    "The time limit for shrinking each violation, in simulation. 0s turns shrinking off. Default: ${DEFAULT-VALUE}.")
    private Duration shrink;

    @Option(
            names = "--against",
            paramLabel = "FILE",
            description = {
                "An earlier scoreboard (its JSON) to compare with. Each search begins with the seed that found the bug then,",
                "and a bug counts as missed only if it was found then."
            })
    private @Nullable Path against;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            defaultValue = "results",
            description =
                    "The directory for the JSON, in scoreboards/, and for records. Default: ${DEFAULT-VALUE}.")
    private Path results;

    @Override
    public Integer call() throws IOException, InterruptedException {
        requireBugs();
        @Nullable Scoreboard earlier = earlier();
        PrintWriter out = command.commandLine().getOut();
        Searches searches = new Searches(earlier);
        Path file = searches.file();
        out.println("machine: " + searches.machine);
        for (String id : selected()) {
            var _ = searches.search(id, budget, shrink);
        }
        out.println();
        table(searches.board()).print(out, false);
        out.println();
        out.println("saved: " + file);
        return verdict(searches.board(), earlier, out);
    }

    @Override
    public List<String> choosing(List<String> subjects) {
        return List.of("--cluster", String.join(",", subjects));
    }

    @Override
    public List<String> choosingOne(List<String> subjects, String bug) {
        return List.of("--cluster", String.join(",", subjects), "--bugs", bug);
    }

    /// The same search for one bug at a time.
    @Override
    public BugSearch inParts() throws IOException {
        requireBugs();
        var _ = Clusters.kind(cluster, ClusterKind.values());
        return new Searches(earlier());
    }

    private void requireBugs() {
        List<String> ids = new ArrayList<>(SimulatedSystems.bugs());
        ids.add(NONE);
        Choices bugs = new Choices(() -> ids);
        only.forEach(id -> bugs.require("bug", id));
        var _ = ignored();
    }

    /// The bugs, then the slow variants and the correct service.
    private List<String> selected() {
        return Stream.of(Bugs.everything().map(Bug::id), Stream.of(NONE))
                .flatMap(ids -> ids)
                .filter(id -> only.isEmpty() || only.contains(id))
                .toList();
    }

    /// Creates the file for the results. This happens first, so that a problem with it does not show only after hours.
    ///
    /// @throws RecordException in one line, if the file cannot be created
    private Path newFile() {
        String now =
                LocalDateTime.now(ZoneId.systemDefault())
                        .format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT));
        try {
            return Files.createFile(
                    Files.createDirectories(
                                    PrivateFolders.createResults(results).resolve("scoreboards"))
                            .resolve(now + "-" + cluster + ".json"));
        } catch (IOException e) {
            throw RunDirectory.unwritable(results, e);
        }
    }

    /// The searches so far. Each result is saved at once, because the whole table may take hours.
    private final class Searches implements BugSearch {
        private final @Nullable Scoreboard earlier;
        private final String machine = Machine.description();
        private final List<Row> rows = new ArrayList<>();

        private @Nullable Path file;

        Searches(@Nullable Scoreboard earlier) {
            this.earlier = earlier;
        }

        /// The file for the results, which exists from the first call.
        Path file() {
            if (file == null) {
                file = newFile();
            }
            return file;
        }

        @Override
        public List<String> bugs() {
            return selected().stream()
                    .filter(id ->
                            cluster.equals("sim")
                                    || !isPlanted(id)
                                    || Recipe.of(id).onlySimulated() == null)
                    .toList();
        }

        @Override
        public ExitCode search(String id, Duration limit) throws IOException, InterruptedException {
            Row row = search(id, least(budget, limit), least(shrink, limit));
            if (row.found() == row.planted()) {
                return ExitCode.VALID;
            }
            return row.planted() ? ExitCode.UNDECIDED : ExitCode.VIOLATED;
        }

        Row search(String id, Duration time, Duration shrinking)
                throws IOException, InterruptedException {
            Bug bug = Bugs.find(id).orElse(null);
            boolean planted = isPlanted(id);
            Row row =
                    hunt(file(), shrinking, ignored())
                            .hunt(bug, planted, time, planted ? before(earlier, id) : null);
            rows.add(row);
            PrintWriter out = command.commandLine().getOut();
            out.printf("%-26s %s%n", row.bug(), inWords(row));
            out.flush();
            board().write(file());
            return row;
        }

        Scoreboard board() {
            return new Scoreboard(cluster, budget.toMillis() / 1e3, machine, rows);
        }
    }

    /// The names of the checks that do not judge the runs.
    private List<String> ignored() {
        return ignore.checks(
                Stream.concat(
                                OurService.workloads().stream().flatMap(it -> it.checks().stream()),
                                Stream.of("invariants"))
                        .distinct()
                        .toList());
    }

    private static boolean isPlanted(String id) {
        return Bugs.find(id).filter(bug -> !Bugs.SLOW.contains(bug)).isPresent();
    }

    private static Duration least(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static String inWords(Row row) {
        if (row.remark() != null) {
            return "not tested: " + row.remark();
        }
        String effort = String.format(Locale.ROOT, "%,d runs, %.1f s", row.runs(), row.seconds());
        if (!row.found()) {
            String restless = row.sentence() == null ? "" : "; restless: " + row.sentence();
            return (row.planted() ? "NOT FOUND in " : "no alarm in ") + effort + restless;
        }
        return "%s by %s after %s: %s"
                .formatted(
                        row.planted() ? "found" : "FALSE ALARM",
                        String.join(", ", row.checks()),
                        effort,
                        row.sentence());
    }

    private static int verdict(Scoreboard board, @Nullable Scoreboard earlier, PrintWriter out) {
        List<String> alarms = board.alarms().stream().map(Row::bug).toList();
        if (!alarms.isEmpty()) {
            out.println("FALSE ALARM without a bug: " + String.join(", ", alarms));
            return 1;
        }
        List<String> missed = earlier == null ? board.missed() : board.lostSince(earlier);
        if (!missed.isEmpty()) {
            out.println(
                    (earlier == null ? "not found: " : "found earlier and not now: ")
                            + String.join(", ", missed));
            return 2;
        }
        long hunted =
                board.rows().stream().filter(row -> row.planted() && row.remark() == null).count();
        long found = board.rows().stream().filter(row -> row.planted() && row.found()).count();
        out.println(hunted == 0 ? "no alarm" : "%s of %s bugs found".formatted(found, hunted));
        return 0;
    }

    private @Nullable Scoreboard earlier() throws IOException {
        if (against == null) {
            return null;
        }
        if (!Files.isReadable(against)) {
            throw new ParameterException(
                    command.commandLine(), "--against: there is no file " + against);
        }
        try {
            return Scoreboard.read(against);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), String.valueOf(e.getMessage()));
        }
    }

    private static @Nullable Row before(@Nullable Scoreboard earlier, String bug) {
        return earlier == null ? null : earlier.row(bug).orElse(null);
    }

    private Hunt hunt(Path file, Duration shrinking, List<String> ignored) {
        return switch (Clusters.kind(cluster, ClusterKind.values())) {
            case SIM ->
                    new SimulatedHunt(
                            ignored,
                            shrinking,
                            (bug, plan) ->
                                    Plans.write(
                                            plan,
                                            file.resolveSibling(
                                                    file.getFileName()
                                                            .toString()
                                                            .replace(
                                                                    ".json",
                                                                    "-" + bug + ".plan.json"))));
            case PROCESS -> new ClusterHunt(ClusterKind.PROCESS, results, ignored);
            case NETNS -> new ClusterHunt(ClusterKind.NETNS, results, ignored);
            case DOCKER -> new ClusterHunt(ClusterKind.DOCKER, results, ignored);
            case SSH -> new ClusterHunt(ClusterKind.SSH, results, ignored);
            case ONE_JVM -> new ClusterHunt(ClusterKind.ONE_JVM, results, ignored);
            case JVMS -> new ClusterHunt(ClusterKind.JVMS, results, ignored);
            case VIRTUAL -> new ClusterHunt(ClusterKind.VIRTUAL, results, ignored);
            case ATTACH ->
                    throw new ParameterException(
                            command.commandLine(),
                            "planted bugs need nodes that Ordeal starts: use --cluster sim, process, netns or docker");
        };
    }

    private static Table table(Scoreboard board) {
        Table table =
                new Table(
                        "bug",
                        "found by",
                        "workload",
                        "seed",
                        "runs",
                        "seconds",
                        "strikes",
                        "operations",
                        "clients");
        for (Row row : board.rows()) {
            table.row(
                    row.bug(),
                    row.remark() != null
                            ? "only in simulation"
                            : row.found()
                                    ? String.join(", ", row.checks())
                                    : row.planted() ? "NOT FOUND" : "no alarm, as it should be",
                    row.workload() == null ? "–" : row.workload(),
                    number(row.seed()),
                    String.format(Locale.ROOT, "%,d", row.runs()),
                    String.format(Locale.ROOT, "%.1f", row.seconds()),
                    number(row.strikes()),
                    number(row.operations()),
                    row.client() != null ? "see it" : row.found() ? "not yet" : "–");
        }
        return table;
    }

    private static String number(@Nullable Number number) {
        return number == null ? "–" : number.toString();
    }
}
