package dev.ordeal.workloads.cli.bench;

import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.cli.run.RunCommand;
import dev.ordeal.workloads.cli.terminal.Durations;
import dev.ordeal.workloads.cli.terminal.Table;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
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
import java.util.function.LongConsumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/// `./ordeal bench virtual`: measures what a run in simulation costs.
@Command(
        name = "virtual",
        description = {
            "Measures the CPU time of runs in simulation, one after the other, and the share of the tested programs.",
            "It takes the workload and options of run. Example: ordeal bench virtual register --system etcd --nodes 3 --time 2s"
        },
        sortOptions = false)
final class VirtualBench implements Callable<Integer> {
    @Spec private CommandSpec command;

    @Option(
            names = "--runs",
            paramLabel = "N",
            description =
                    "The number of runs for each row except the first. Default: ${DEFAULT-VALUE}.")
    private int runs = 30;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    @SuppressWarnings("UnusedVariable") // picocli reads it
    private boolean help;

    @Unmatched private List<String> ofRun = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        WrongArgument.when(runs < 1, "--runs must be at least 1");
        RunCommand run = new RunCommand();
        List<String> arguments = new ArrayList<>(List.of("--cluster", "virtual"));
        arguments.addAll(ofRun);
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
            row(table, "a further seed, with its record", measure(recorded));
            row(
                    table,
                    "a try without a record",
                    measure(seed -> {
                        var unused = executor.run(run.scenario(spec.withSeed(seed)));
                    }));
            PrintWriter out = command.commandLine().getOut();
            out.println("machine: " + Machine.description());
            table.print(out, markdown);
            return 0;
        } finally {
            Folders.delete(results);
        }
    }

    private List<ProcessorTime> measure(LongConsumer run) {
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
