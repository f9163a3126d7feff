package dev.ordeal.lab.cli.bench;

import dev.ordeal.cli.run.ExploreCommand;
import dev.ordeal.cli.run.RunCommand;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.record.Folders;
import dev.ordeal.search.guided.TryCosts;
import dev.ordeal.search.guided.TryCosts.Cost;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.session.LiveClusters;
import dev.ordeal.workloads.session.ProcessorTime;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/// `./ordeal bench virtual`: measures what the tries of a search, or plain runs, cost in simulation.
@Command(
        name = "virtual",
        description = {
            "Measures where the CPU time of a search goes: surveys, starts, idle threads, load and the supervisor.",
            "It takes the workload and options of explore, or with --runs those of run. Example: ordeal bench virtual register --system etcd"
        },
        sortOptions = false)
final class VirtualBench implements Callable<Integer> {
    @Spec private CommandSpec command;

    @Option(
            names = "--tries",
            paramLabel = "N",
            description =
                    "The number of tries, made one after the other. Default: ${DEFAULT-VALUE}.")
    private int tries = 10;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "The seed of the search. Default: ${DEFAULT-VALUE}.")
    private long searchSeed = 1;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description =
                    "Measure plain runs instead: this many with a record, and as many without.")
    private @Nullable Integer runs;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Unmatched private List<String> unmatched = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        Table table = runs == null ? measureTries() : measureRuns(runs);
        PrintWriter out = command.commandLine().getOut();
        out.println("machine: " + Machine.description());
        table.print(out, markdown);
        return 0;
    }

    private Table measureTries() {
        WrongArgument.when(tries < 1, "--tries must be at least 1");
        Space space = ExploreCommand.parse(unmatched.toArray(String[]::new)).space(searchSeed);
        LinuxCluster.requireMachine();
        List<Cost> costs = TryCosts.measure(space, tries);
        Table table =
                new Table(
                        "what",
                        "tries",
                        "s of CPU",
                        "starts",
                        "idle threads",
                        "load",
                        "supervisor",
                        "command");
        addCosts(table, "surveys", costs.stream().filter(Cost::isSurvey).toList());
        addCosts(table, "other tries", costs.stream().filter(cost -> !cost.isSurvey()).toList());
        addCosts(table, "all", costs);
        return table;
    }

    private static void addCosts(Table table, String what, List<Cost> costs) {
        if (costs.isEmpty()) {
            return;
        }
        double total = costs.stream().mapToDouble(Cost::total).sum();
        Function<ToDoubleFunction<Cost>, String> share =
                part -> Math.round(100 * costs.stream().mapToDouble(part).sum() / total) + " %";
        table.row(
                what,
                Integer.toString(costs.size()),
                String.format(Locale.ROOT, "%.1f", total),
                share.apply(Cost::starts),
                share.apply(Cost::idleThreads),
                share.apply(Cost::load),
                share.apply(Cost::supervisor),
                share.apply(Cost::command));
    }

    private Table measureRuns(int count) throws IOException {
        WrongArgument.when(count < 1, "--runs must be at least 1");
        RunCommand run = new RunCommand();
        List<String> arguments = new ArrayList<>(List.of("--cluster", "virtual"));
        arguments.addAll(unmatched);
        new CommandLine(run)
                .registerConverter(Duration.class, new Durations())
                .setOverwrittenOptionsAllowed(true)
                .parseArgs(arguments.toArray(String[]::new));
        RunSpec spec = run.spec();
        WrongArgument.when(
                !spec.cluster().hasDiskKinds(),
                "bench virtual measures --cluster virtual: leave --cluster out");
        Executor executor = Executor.of(spec.cluster(), new Cancellation());
        Path results = Files.createTempDirectory("ordeal-bench");
        try {
            LongConsumer recorded =
                    seed -> {
                        Session session =
                                Session.begin(
                                        run.scenario(spec.withSeed(seed)),
                                        results,
                                        SessionOptions.DEFAULT
                                                .ofSearch()
                                                .unlisted()
                                                .adapting(LiveClusters::requireFaults));
                        executor.record(session);
                        session.directory().delete();
                    };
            Table table = new Table("what", "runs", "s of CPU each", "tested programs");
            recorded.accept(1);
            row(table, "the first seed, with the start of the tool", List.of(ProcessorTime.used()));
            row(table, "a further seed, with its record", measure(count, recorded));
            row(
                    table,
                    "a try without a record",
                    measure(
                            count,
                            seed -> {
                                var _ = executor.run(run.scenario(spec.withSeed(seed)));
                            }));
            return table;
        } finally {
            Folders.delete(results);
        }
    }

    private static List<ProcessorTime> measure(int runs, LongConsumer run) {
        List<ProcessorTime> times = new ArrayList<>();
        ProcessorTime before = ProcessorTime.used();
        for (long seed = 2; seed < 2L + runs; seed++) {
            run.accept(seed);
            ProcessorTime after = ProcessorTime.used();
            times.add(after.since(before));
            before = after;
        }
        return times;
    }

    private static void row(Table table, String what, List<ProcessorTime> times) {
        double seconds = times.stream().mapToDouble(ProcessorTime::seconds).sum();
        // A JVM that is replaced takes the count of its programs with it.
        double programs =
                times.stream().mapToDouble(time -> Math.max(0, time.programSeconds())).sum();
        table.row(
                what,
                Integer.toString(times.size()),
                String.format(Locale.ROOT, "%.2f", seconds / times.size()),
                Math.round(100 * programs / seconds) + " %");
    }
}
