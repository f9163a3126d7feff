package dev.ordeal.benchmarks.cli;

import dev.ordeal.benchmarks.checker.CheckBench;
import dev.ordeal.benchmarks.checker.CheckBench.Figure;
import dev.ordeal.benchmarks.checker.CheckBench.Measurement;
import dev.ordeal.lab.cli.bench.Machine;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal bench check`: measures the judge, by default on [drawn shapes][ShapeBench]. Each measurement of fixed histories runs in its own JVM, whose heap is limited to the size in the
/// table. This shows that such a heap is enough.
@Command(
        name = "check",
        description = {
            "Looks for histories that the checker is slow for. For each model and level it draws two shapes, a correct one and one with a stale answer, with few or many clients, keys, values and unknown outcomes. It checks them through the library and the command, and prints the worst ratios first. It fails if a verdict is wrong.",
            "With --operations or --histories, it measures fixed histories instead, each several times in its own JVM, whose heap is limited to the size in the table. The first time is what a single command takes, and the best time is that of a warm JVM."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class JudgeBench implements Callable<Integer> {
    private static final int MAX_OPERATIONS = 10_000_000;

    @Spec private CommandSpec command;

    @Mixin private ShapeBench shapes = new ShapeBench();

    @Option(
            names = "--operations",
            paramLabel = "N",
            description =
                    "Measure long histories of this many operations instead, such as 1000000. At most 10000000, which needs 4 GiB of memory.")
    private @Nullable Integer operations;

    @Option(
            names = "--histories",
            paramLabel = "DIR",
            description =
                    "Measure recorded histories instead, with our engines and with a port of Porcupine. Each line of DIR/verdicts.csv is file,model,verdict.")
    private @Nullable Path histories;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Option(
            names = "--measurement",
            hidden = true,
            defaultValue = "-1",
            description = "Run only this measurement, in this JVM.")
    private int measurement;

    @Option(names = "--scratch", hidden = true)
    private @Nullable Path scratch;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (operations != null && (operations < 100 || operations > MAX_OPERATIONS)) {
            throw new ParameterException(
                    command.commandLine(),
                    "--operations must be from 100 to "
                            + MAX_OPERATIONS
                            + ", but is "
                            + operations);
        }
        if (histories != null && !Files.isReadable(histories.resolve("verdicts.csv"))) {
            throw new ParameterException(
                    command.commandLine(),
                    "--histories needs a directory with a file verdicts.csv");
        }
        PrintWriter out = command.commandLine().getOut();
        if (operations == null && histories == null) {
            out.println("machine: " + Machine.description());
            return shapes.run(out, markdown) ? 0 : 1;
        }
        Path folder = scratch != null ? scratch : Files.createTempDirectory("ordeal-bench");
        List<Measurement> measurements =
                histories != null
                        ? CheckBench.recorded(histories)
                        : CheckBench.generated(Objects.requireNonNull(operations), folder);
        if (measurement >= 0) {
            measurements.get(measurement).take().get().forEach(figure -> row(out, figure));
            return 0;
        }
        out.println("machine: " + Machine.description());
        row(out, "", "operations", "heap MiB", "verdict", "engine", "first ms", "best ms");
        if (markdown) {
            out.println("|---|---:|---:|---|---|---:|---:|");
            out.flush();
        }
        int failed = 0;
        try {
            for (int m = 0; m < measurements.size(); m++) {
                failed += ownJvm(m, measurements.get(m).heapMebibytes(), folder) == 0 ? 0 : 1;
            }
        } finally {
            delete(folder);
        }
        if (failed > 0) {
            out.println(failed + " of " + measurements.size() + " measurements failed");
        }
        return failed == 0 ? 0 : 1;
    }

    private int ownJvm(int number, int heapMebibytes, Path folder)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>();
        line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        line.add("-Xmx" + heapMebibytes + "m");
        line.add("-cp");
        line.add(System.getProperty("java.class.path"));
        line.add("dev.ordeal.cli.Main");
        line.addAll(List.of("bench", "check"));
        if (operations != null) {
            line.addAll(List.of("--operations", String.valueOf(operations)));
        }
        line.addAll(List.of("--measurement", String.valueOf(number)));
        line.addAll(List.of("--scratch", folder.toString()));
        if (histories != null) {
            line.addAll(List.of("--histories", histories.toString()));
        }
        if (markdown) {
            line.add("--markdown");
        }
        Process child = new ProcessBuilder(line).inheritIO().start();
        try {
            return child.waitFor();
        } catch (InterruptedException e) {
            child.destroyForcibly();
            throw e;
        }
    }

    /// Deletes the folder, and the file that a measurement leaves there if it runs out of memory.
    private static void delete(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve("bench.jsonl"));
        Files.deleteIfExists(folder);
    }

    private void row(PrintWriter out, Figure figure) {
        row(
                out,
                figure.what(),
                String.format(Locale.ROOT, "%,d", figure.operations()),
                String.format(Locale.ROOT, "%,d", Runtime.getRuntime().maxMemory() >> 20),
                figure.verdict(),
                figure.engine(),
                String.format(Locale.ROOT, "%,.1f", figure.firstMillis()),
                String.format(Locale.ROOT, "%,.1f", figure.bestMillis()));
    }

    private void row(PrintWriter out, String... cells) {
        out.println(
                markdown
                        ? "| " + String.join(" | ", cells) + " |"
                        : "%-76s %12s %9s  %-9s  %-14s %10s %10s".formatted((Object[]) cells));
        out.flush();
    }
}
