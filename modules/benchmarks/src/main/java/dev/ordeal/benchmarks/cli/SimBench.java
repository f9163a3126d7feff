package dev.ordeal.benchmarks.cli;

import com.sun.management.OperatingSystemMXBean;
import dev.ordeal.cli.terminal.Durations;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.cli.terminal.WrongArgument;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.lab.scoreboard.OurService;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.workload.Workload;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `./ordeal bench sim`: measures the speed of the simulation on one core.
@Command(
        name = "sim",
        description = {
            "Measures how fast the simulation runs on one core. It runs the seeds that give 5 nodes, with load, faults and checks, one after the other.",
            "The result is the simulated time per CPU time. The CPU time includes the JVM's compiler and garbage collector."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class SimBench implements Callable<Integer> {
    private static final int NODES = 5;

    /// A few seeds have a run that is a hundred times as long as the others, and would decide the result.
    private static final Duration LONGEST = Duration.ofMinutes(1);

    @Spec private CommandSpec command;

    @Parameters(
            paramLabel = "WORKLOAD",
            description = "The workloads to measure. Default: all that our service offers.")
    private List<String> named = List.of();

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "60s",
            converter = Durations.class,
            description =
                    "The duration of the measurement of each workload, after a warm-up of the same length. Use at least 60s: the JVM's compiler works for most of a minute. Default: ${DEFAULT-VALUE}.")
    private Duration time;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Override
    public Integer call() {
        if (time.compareTo(Duration.ofSeconds(1)) < 0) {
            throw new ParameterException(command.commandLine(), "--time must be at least 1s");
        }
        List<Workload> workloads = workloads();
        PrintWriter out = command.commandLine().getOut();
        out.println("machine: " + Machine.description());
        Table table =
                new Table(
                        "workload",
                        "seeds",
                        "operations",
                        "simulated s",
                        "core s",
                        "simulated s per core s");
        for (Workload workload : workloads) {
            Measured warmUp = measure(workload, time.toNanos(), 0);
            Measured measured = measure(workload, time.toNanos(), warmUp.lastSeed);
            table.row(
                    workload.name(),
                    String.format(Locale.ROOT, "%,d", measured.seeds),
                    String.format(Locale.ROOT, "%,d", measured.operations),
                    String.format(Locale.ROOT, "%,.0f", measured.simulatedNanos / 1e9),
                    String.format(Locale.ROOT, "%.1f", measured.coreNanos / 1e9),
                    String.format(
                            Locale.ROOT,
                            "%,.0f",
                            (double) measured.simulatedNanos / measured.coreNanos));
        }
        table.print(out, markdown);
        return 0;
    }

    private List<Workload> workloads() {
        List<Workload> offered = OurService.workloads();
        List<String> names = offered.stream().map(Workload::name).toList();
        for (String name : named) {
            WrongArgument.when(
                    !names.contains(name),
                    "there is no workload \"%s\"; choose from %s"
                            .formatted(name, String.join(", ", names)));
        }
        return offered.stream().filter(it -> named.isEmpty() || named.contains(it.name())).toList();
    }

    private static final class Measured {
        private long lastSeed;
        private long seeds;
        private long operations;
        private long simulatedNanos;
        private long coreNanos;
    }

    /// The CPU time of the whole process, including the compiler and the garbage collector.
    private static Measured measure(Workload workload, long forNanos, long afterSeed) {
        Measured measured = new Measured();
        measured.lastSeed = afterSeed;
        long began = System.nanoTime();
        long beganCoreNanos = coreNanos();
        do {
            Draw draw = Draw.of(workload, ++measured.lastSeed, null, null);
            if (draw.spec().nodes() == NODES && draw.spec().time().compareTo(LONGEST) < 0) {
                Scenario plan = draw.scenario();
                Outcome outcome = Executor.of(plan).run(plan);
                measured.seeds++;
                measured.operations += outcome.record().history().size();
                measured.simulatedNanos += outcome.simulatedNanos();
            }
        } while (System.nanoTime() - began < forNanos);
        measured.coreNanos = coreNanos() - beganCoreNanos;
        return measured;
    }

    private static long coreNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }
}
