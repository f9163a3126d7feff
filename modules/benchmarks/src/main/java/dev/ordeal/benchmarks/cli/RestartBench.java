package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.service.Restart;
import dev.ordeal.cli.terminal.Table;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.results.record.RunDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal bench restart`: measures how long a node takes to restart.
@Command(
        name = "restart",
        description = {
            "Measures how long a node takes to restart with a large log, and with a large snapshot.",
            "The time begins with its process and ends when it has answered a linearizable read."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RestartBench implements Callable<Integer> {
    private static final int REPETITIONS = 5;

    @Spec private CommandSpec command;

    @Option(
            names = "--entries",
            paramLabel = "N",
            defaultValue = "1000000",
            description =
                    "The number of entries that the node applied before the restart. Default: ${DEFAULT-VALUE}.")
    private int entries;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            defaultValue = "results",
            description = "A directory on the disk that the node uses. Default: ${DEFAULT-VALUE}.")
    private Path results;

    @Override
    public Integer call() throws Exception {
        if (entries < 1 || entries > 10_000_000) {
            throw new ParameterException(
                    command.commandLine(), "--entries must be 1 to 10000000, not " + entries);
        }
        PrintWriter out = command.commandLine().getOut();
        PrintWriter err = command.commandLine().getErr();
        RunDirectory folder =
                RunDirectory.create(
                        results, LocalDateTime.now(ZoneId.systemDefault()), "bench-restart");
        Table table = new Table("", "on disk MiB", "seconds", "min..max", "max memory MiB");
        err.println("writing a log");
        Restart log = new Restart(folder.nodes().resolve("log"), entries);
        log.writeLog();
        measure(String.format(Locale.ROOT, "a log of %,d entries", entries), log, table, err);
        err.println("writing a snapshot");
        Restart snapshot = new Restart(folder.nodes().resolve("snapshot"), entries);
        snapshot.writeSnapshot();
        measure("a snapshot of these entries", snapshot, table, err);
        folder.delete();
        out.printf(
                "from the start of a node's process, with this data on its disk, to its first answer to a read; median of %s times%n",
                REPETITIONS);
        out.printf("machine: %s%n%n", Machine.description());
        table.print(out, markdown);
        return 0;
    }

    private static void measure(String what, Restart restart, Table table, PrintWriter err)
            throws IOException, InterruptedException {
        err.println("measuring the restart with " + what);
        long bytes = restart.bytes();
        long memory = 0;
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < REPETITIONS; i++) {
            Restart.Measurement measured = restart.measure();
            seconds.add(measured.time().toMillis() / 1e3);
            memory = Math.max(memory, measured.maxMemory().orElse(0));
        }
        seconds.sort(null);
        table.row(
                what,
                number("%,.0f", bytes / (double) (1 << 20)),
                number("%.2f", seconds.get(REPETITIONS / 2)),
                number("%.2f", seconds.getFirst()) + ".." + number("%.2f", seconds.getLast()),
                memory == 0 ? "–" : number("%,.0f", memory / (double) (1 << 20)));
    }

    private static String number(String format, double value) {
        return String.format(Locale.ROOT, format, value);
    }
}
