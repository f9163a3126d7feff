package dev.ordeal.cli.results;

import static dev.ordeal.checker.io.Json.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.checker.commit.NodeStreams;
import dev.ordeal.checker.history.Histories;
import dev.ordeal.checker.history.History;
import dev.ordeal.cli.terminal.OrdealCommand;
import dev.ordeal.cli.terminal.Output;
import dev.ordeal.cli.terminal.RunPath;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.Closest;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.text.TimingTable;
import dev.ordeal.results.report.text.TimingTable.Window;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "timing",
        description = {
            "Prints the timeline of a run, with a column for each node.",
            "It shows roles, terms, votes, starts and faults. Given several runs, it also lists their verdicts."
        },
        footer = {
            "",
            "The report.html of the run shows the same timeline as a picture, which you can zoom and search.",
            "Examples:",
            "  ordeal timing results/latest",
            "  ordeal timing results/latest --from 12s --to 14500ms --node n1,n3",
            "  ordeal timing results/runs/*"
        })
public final class TimingCommand extends OrdealCommand {
    private static final int MIN_WIDTH = 40;

    @Parameters(
            paramLabel = "RUN",
            arity = "1..*",
            converter = RunPath.class,
            description = "Runs: their directories, such as results/latest, or names.")
    private List<Path> runs;

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description =
                    "Begin at this time of the run: 12s, 14500ms. The first row shows the roles at that time.")
    private @Nullable Duration from;

    @Option(names = "--to", paramLabel = "TIME", description = "End at this time of the run.")
    private @Nullable Duration to;

    @Option(
            names = "--node",
            paramLabel = "NAME",
            split = ",",
            description = "Only these nodes. Default: all.")
    private List<String> nodes = List.of();

    @Option(
            names = "--width",
            paramLabel = "N",
            description =
                    "The maximum line width, at least 40. Default: the width of the terminal, or 120 without one.")
    private @Nullable Integer width;

    @Override
    public Integer call() throws IOException {
        for (Path run : runs) {
            WrongArgument.when(!Files.exists(run), "there is no run directory %s", run);
        }
        if (width != null && width < MIN_WIDTH) {
            throw new WrongArgument("--width must be %s or more, not %s", MIN_WIDTH, width);
        }
        long begin = from == null ? Long.MIN_VALUE : from.toNanos();
        long end = to == null ? Long.MAX_VALUE : to.toNanos();
        Window window = WrongArgument.ifRefused(() -> new Window(begin, end, nodes));
        List<RunDirectory> directories = runs.stream().map(RunDirectory::open).toList();
        directories.forEach(this::requireNodes);
        if (directories.size() == 1) {
            out().print(table(directories.getFirst(), window));
            out().flush();
        } else {
            printAll(directories, window, out());
        }
        return 0;
    }

    private void requireNodes(RunDirectory run) {
        List<String> names = run.nodeNames();
        for (String node : nodes) {
            if (!names.contains(node)) {
                throw new WrongArgument(
                        "there is no node \"%s\" in %s, only %s.%s",
                        node,
                        runs.size() == 1 ? "this run" : run.path(),
                        String.join(", ", names),
                        Closest.suggestion(node, names));
            }
        }
    }

    private String table(RunDirectory run, Window window) {
        Stream<String> nodes = run.nodeNames().stream();
        List<NodeStreams> streams = nodes.map(it -> NodeStreams.read(it, run.node(it))).toList();
        History history = Histories.readWritten(run.history());
        int columns = width == null ? Math.max(MIN_WIDTH, Output.width()) : width;
        return TimingTable.of(run.facts(), history, streams, window, columns);
    }

    private void printAll(List<RunDirectory> directories, Window window, PrintWriter out)
            throws IOException {
        Map<String, Integer> seen = new HashMap<>();
        Table judged = new Table("Run", "Verdict", "");
        for (RunDirectory run : directories) {
            String folder = String.valueOf(run.path().getFileName());
            int times = seen.merge(folder, 1, Integer::sum);
            String name = times == 1 ? folder : folder + " (" + times + ")";
            out.println("══ " + name);
            out.println(table(run, window));
            boolean isJudged = Files.exists(run.verdict());
            String json = isJudged ? Files.readString(run.verdict()) : "{}";
            JsonNode verdict = JSON.readTree(json);
            String label = verdict.path("verdict").asText("not checked").toUpperCase(Locale.ROOT);
            judged.row(name, label, verdict.path("sentence").asText());
        }
        judged.print(out, false);
    }
}
