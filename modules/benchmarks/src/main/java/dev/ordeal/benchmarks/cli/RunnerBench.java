package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.service.InProcessRegisters;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.RunDirectory;
import dev.ordeal.results.report.files.RunSummary;
import dev.ordeal.workloads.session.ProcessorTime;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `./ordeal bench runner`: measures the rate that the runner sustains, and the delay that it adds to each operation.
@Command(
        name = "runner",
        description = {
            "Measures how many operations a second Ordeal can send and record, and how much latency it adds to them.",
            "For each rate it starts ordeal run against registers in Ordeal's own memory. The CPU time includes planning, checking and reporting."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RunnerBench implements Callable<Integer> {
    @Spec private CommandSpec command;

    @Option(
            names = "--rates",
            paramLabel = "N",
            split = ",",
            defaultValue = "2000,20000,50000,100000",
            description = "The planned operations per second. Default: ${DEFAULT-VALUE}.")
    private List<Integer> rates;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            defaultValue = "20s",
            description = "The length of each run. Default: ${DEFAULT-VALUE}.")
    private Duration time;

    @Option(
            names = "--clients",
            paramLabel = "N",
            defaultValue = "200",
            description = "The number of clients. Default: ${DEFAULT-VALUE}.")
    private int clients;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = command.commandLine().getOut();
        out.printf("machine: %s%n%n", Machine.description());
        out.flush();
        Table table =
                new Table("planned per second", "answered per second", "p50 µs", "p99 µs", "CPU s");
        for (int rate : rates) {
            double cpuBefore = ProcessorTime.ofEndedChildren();
            RunSummary.Measured figures = runAt(rate);
            table.row(
                    Comparison.number("%,.0f", rate),
                    Comparison.number("%,.0f", figures.okPerSecond()),
                    Comparison.number("%,.0f", Objects.requireNonNull(figures.p50Nanos()) / 1e3),
                    Comparison.number("%,.0f", Objects.requireNonNull(figures.p99Nanos()) / 1e3),
                    Comparison.number("%.1f", ProcessorTime.ofEndedChildren() - cpuBefore));
        }
        table.print(out, markdown);
        return 0;
    }

    /// Makes one run through the launcher, so that it has the JVM options that a user's run gets.
    private RunSummary.Measured runAt(int rate) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("ordeal-bench-runner-");
        try {
            Path output = folder.resolve("output");
            Path results = folder.resolve("results");
            int exitCode =
                    new ProcessBuilder(
                                    Program.name(),
                                    "run",
                                    "register",
                                    "--system=" + InProcessRegisters.NAME,
                                    "--time=" + time.toSeconds() + "s",
                                    "--rate=" + rate,
                                    "--clients=" + clients,
                                    "--seed=1",
                                    "--results=" + results)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start()
                            .waitFor();
            if (exitCode != 0) {
                throw new IOException(
                        "the run at %s operations per second was not valid:%n%s"
                                .formatted(rate, Files.readString(output).strip()));
            }
            return Objects.requireNonNull(
                    RunSummary.read(RunDirectory.open(results.resolve("latest"))).figures());
        } finally {
            Folders.delete(folder);
        }
    }
}
