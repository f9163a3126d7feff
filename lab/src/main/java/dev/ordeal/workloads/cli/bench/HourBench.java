package dev.ordeal.workloads.cli.bench;

import dev.ordeal.checker.Verdict;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.bench.DataLoss;
import dev.ordeal.workloads.bench.MemoryStore;
import dev.ordeal.workloads.cli.terminal.Choices;
import dev.ordeal.workloads.cli.terminal.WrongArgument;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SimulatedExecutor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.KeyLifetime;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `./ordeal bench hour`: shows whether a long run stays sharp, and whether its cost is linear.
@Command(
        name = "hour",
        description = {
            "Simulates long runs of each workload on a fast store that leaves 5 %% of the requests unanswered.",
            "It compares their CPU time and record with those of a tenth of the time, and counts the seeds that find a late loss of a change or of an old key."
        },
        mixinStandardHelpOptions = true)
final class HourBench implements Callable<Integer> {
    private static final String ROW = "%-12s %-10s %14s %14s %12s %9s%n";

    @Spec private CommandSpec command;

    @Parameters(paramLabel = "WORKLOAD", description = "The workloads. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "1h",
            description = "The length of a run, at least 2m. Default: ${DEFAULT-VALUE}.")
    private Duration time;

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "10",
            description = "The number of runs with each kind of loss. Default: ${DEFAULT-VALUE}.")
    private int seeds;

    private final SimulatedExecutor executor = new SimulatedExecutor(new Cancellation());

    /// Of planning, running, checking and reporting.
    private record Cost(Verdict verdict, double cpuSeconds, double megabytes) {}

    @Override
    public Integer call() throws IOException {
        WrongArgument.when(
                time.toMinutes() < 2 || time.toHours() >= 24 || seeds < 0,
                "--time must be from 2m to under 24h, and --seeds 0 or more");
        List<Workload> workloads =
                names.isEmpty() ? Workload.all() : names.stream().map(Choices::workload).toList();
        PrintWriter out = command.commandLine().getOut();
        out.printf(
                "machine: %s; heap: %s MiB%n",
                Machine.description(), Runtime.getRuntime().maxMemory() >> 20);
        out.printf(ROW, "workload", "verdict", "CPU s", "record MB", "lost change", "lost key");
        boolean areValid = true;
        for (Workload workload : workloads) {
            // The short run comes second, so that warming up does not flatter the ratio.
            Cost whole = cost(workload, time);
            Cost tenth = cost(workload, time.dividedBy(10));
            out.printf(
                    ROW,
                    workload.name(),
                    whole.verdict.label(),
                    withRatio(whole.cpuSeconds, tenth.cpuSeconds),
                    withRatio(whole.megabytes, tenth.megabytes),
                    found(workload, DataLoss.Kind.CHANGE),
                    KeyLifetime.of(workload).isPresent()
                            ? found(workload, DataLoss.Kind.OLD_KEY)
                            : "-");
            if (!(whole.verdict instanceof Verdict.Valid)) {
                areValid = false;
                out.println("  " + whole.verdict.sentence());
            }
            out.flush();
        }
        return areValid ? 0 : 1;
    }

    private static String withRatio(double whole, double tenth) {
        return String.format(Locale.ROOT, "%.0f (%.1fx)", whole, whole / tenth);
    }

    private Cost cost(Workload workload, Duration length) throws IOException {
        Path results = Files.createTempDirectory("ordeal-hour");
        try {
            double before = cpuSeconds();
            Scenario plan =
                    MemoryStore.scenario(workload, length, 1, DataLoss.Kind.NONE)
                            .retiringKeysIfLong();
            Verdict verdict = executor.record(Session.begin(plan, results)).judgement().verdict();
            return new Cost(verdict, cpuSeconds() - before, Folders.size(results) / 1e6);
        } finally {
            Folders.delete(results);
        }
    }

    private static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    private String found(Workload workload, DataLoss.Kind loss) {
        long found =
                IntStream.rangeClosed(1, seeds)
                        .mapToObj(seed ->
                                MemoryStore.scenario(workload, time, seed, loss)
                                        .retiringKeysIfLong())
                        .filter(plan ->
                                executor.run(plan).judgement().verdict()
                                        instanceof Verdict.Violated)
                        .count();
        return found + " of " + seeds;
    }
}
