package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.service.DataLoss;
import dev.ordeal.benchmarks.service.LoadSample;
import dev.ordeal.benchmarks.service.MemoryStore;
import dev.ordeal.checker.Verdict;
import dev.ordeal.cli.terminal.Choices;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Session;
import dev.ordeal.workloads.execute.SessionOptions;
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
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
public final class HourBench implements Callable<Integer> {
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

    @Option(
            names = "--full-seeds",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "How many of them have the full load. The others leave out most operations on keys that lose nothing. Default: ${DEFAULT-VALUE}.")
    private int fullSeeds;

    private final SimulatedExecutor executor = new SimulatedExecutor(new Cancellation());

    /// Of planning, running, checking and reporting.
    private record Cost(Verdict verdict, double cpuSeconds, double megabytes) {}

    @Override
    public Integer call() throws IOException {
        WrongArgument.when(
                time.toMinutes() < 2 || time.toHours() >= 24 || seeds < 0 || fullSeeds < 0,
                "--time must be from 2m to under 24h, and --seeds and --full-seeds 0 or more");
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
            Map<DataLoss.Kind, Integer> found = found(workload);
            out.printf(
                    ROW,
                    workload.name(),
                    whole.verdict.label(),
                    withRatio(whole.cpuSeconds, tenth.cpuSeconds),
                    withRatio(whole.megabytes, tenth.megabytes),
                    ofSeeds(found.get(DataLoss.Kind.CHANGE)),
                    ofSeeds(found.get(DataLoss.Kind.OLD_KEY)));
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
            Scenario plan = MemoryStore.scenario(workload, length, 1).retiringKeysIfLong();
            Verdict verdict =
                    executor.record(Session.begin(plan, results, SessionOptions.DEFAULT))
                            .judgement()
                            .verdict();
            return new Cost(verdict, cpuSeconds() - before, Folders.size(results) / 1e6);
        } finally {
            Folders.delete(results);
        }
    }

    private static double cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
    }

    /// For each kind of loss that the workload can have, the number of seeds that find it.
    private Map<DataLoss.Kind, Integer> found(Workload workload) {
        List<DataLoss.Kind> losses =
                KeyLifetime.of(workload).isPresent()
                        ? List.of(DataLoss.Kind.CHANGE, DataLoss.Kind.OLD_KEY)
                        : List.of(DataLoss.Kind.CHANGE);
        Map<DataLoss.Kind, Integer> found = new EnumMap<>(DataLoss.Kind.class);
        for (int seed = 1; seed <= seeds; seed++) {
            Scenario whole = MemoryStore.scenario(workload, time, seed).retiringKeysIfLong();
            Scenario plan = seed <= fullSeeds ? whole : LoadSample.of(whole);
            for (DataLoss.Kind loss : losses) {
                Verdict verdict = executor.run(loss.plantedIn(plan)).judgement().verdict();
                found.merge(loss, verdict instanceof Verdict.Violated ? 1 : 0, Integer::sum);
            }
        }
        return found;
    }

    private String ofSeeds(@Nullable Integer found) {
        return found == null ? "-" : found + " of " + seeds;
    }
}
