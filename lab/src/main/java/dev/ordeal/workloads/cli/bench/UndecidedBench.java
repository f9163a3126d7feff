package dev.ordeal.workloads.cli.bench;

import dev.ordeal.checker.bench.CliffBench;
import dev.ordeal.checker.bounds.Bounds;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `./ordeal bench undecided`: counts how many hard histories the judge decides within a time limit.
@Command(
        name = "undecided",
        description =
                "Counts how many hard histories the checker decides within a time limit. They have many unknown outcomes, few different values, or both.",
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class UndecidedBench implements Callable<Integer> {
    @Spec private CommandSpec command;

    @Parameters(
            paramLabel = "PATH",
            arity = "0..*",
            description = "Check these files, or the .jsonl files of a directory, instead.")
    private List<Path> paths = List.of();

    @Option(
            names = "--family",
            split = ",",
            paramLabel = "MODEL",
            defaultValue = "queue,stack",
            description =
                    "The models: queue, stack, priority-queue, set, multi-register, cas-register. Default: ${DEFAULT-VALUE}.")
    private List<String> families = List.of();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "5",
            description = "The number of histories of each kind. Default: ${DEFAULT-VALUE}.")
    private int seeds;

    @Option(
            names = "--operations",
            paramLabel = "N",
            defaultValue = "1000",
            description = "The number of operations in each history. Default: ${DEFAULT-VALUE}.")
    private int operations;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            description = "The time limit for each history, in seconds. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Override
    public Integer call() throws IOException {
        if (seeds < 1 || operations < 1 || seconds < 1) {
            throw new ParameterException(
                    command.commandLine(), "--seeds, --operations and --seconds must be positive");
        }
        PrintWriter out = command.commandLine().getOut();
        Bounds bounds = Bounds.defaults().withTime(Duration.ofSeconds(seconds));
        for (Path path : paths) {
            CliffBench.files(path, bounds, row -> print(out, row));
        }
        for (String family : paths.isEmpty() ? families : List.<String>of()) {
            if (!CliffBench.FAMILIES.contains(family)) {
                throw new ParameterException(
                        command.commandLine(),
                        "--family must be of "
                                + String.join(", ", CliffBench.FAMILIES)
                                + ", but is "
                                + family);
            }
            CliffBench.generated(family, seeds, operations, bounds, row -> print(out, row));
        }
        return 0;
    }

    private static void print(PrintWriter out, CliffBench.Row row) {
        out.println(row);
        out.flush();
    }
}
