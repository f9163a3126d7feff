package dev.ordeal.benchmarks.cli;

import dev.ordeal.cli.terminal.Table;
import dev.ordeal.lab.cli.bench.Machine;
import dev.ordeal.results.record.Folders;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `./ordeal bench start`: measures how long the command takes for small histories.
@Command(
        name = "start",
        description = {
            "Measures how long small commands take: ordeal check for one small history and for fifty, --version, and a run with a mistake in its ordeal.yaml.",
            "For comparison, it measures a JVM that only prints a line."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class StartBench implements Callable<Integer> {
    private static final int MANY = 50;

    @Spec private CommandSpec command;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "20",
            description = "The number of times that each is measured. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--markdown", description = "Print the table as Markdown.")
    private boolean markdown;

    @Override
    public Integer call() throws Exception {
        if (rounds < 1 || rounds > 1000) {
            throw new ParameterException(
                    command.commandLine(), "--rounds must be 1 to 1000, not " + rounds);
        }
        PrintWriter out = command.commandLine().getOut();
        Path folder = Files.createTempDirectory("ordeal-bench-start-");
        try {
            Map<String, List<String>> programs = new LinkedHashMap<>();
            programs.put("a JVM that prints a line", printsALine(folder));
            programs.put("check of one history", check(histories(folder, 1)));
            programs.put("check of " + MANY, check(histories(folder, MANY)));
            programs.put("--version", List.of(Program.name(), "--version"));
            Path wrong = Files.writeString(folder.resolve("ordeal.yaml"), "nmae: store\n");
            programs.put(
                    "a mistake in ordeal.yaml",
                    List.of(Program.name(), "run", "register", "--system", wrong.toString()));
            Table table = new Table("", "milliseconds", "min..max", "times the first");
            rows(measure(programs), table);
            out.printf("the median of %s rounds, from the start of a process to its end%n", rounds);
            out.printf("machine: %s%n%n", Machine.description());
            table.print(out, markdown);
        } finally {
            Folders.delete(folder);
        }
        return 0;
    }

    private static List<String> printsALine(Path folder) throws IOException {
        String name = PrintsALine.class.getName();
        String file = name.replace('.', '/') + ".class";
        Path copy = folder.resolve("classes").resolve(file);
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        try (InputStream in = PrintsALine.class.getResourceAsStream("/" + file)) {
            Files.copy(Objects.requireNonNull(in), copy);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return List.of(java, "-cp", folder.resolve("classes").toString(), name);
    }

    private static List<String> check(List<Path> histories) {
        List<String> words =
                new ArrayList<>(List.of(Program.name(), "check", "--model", "register"));
        histories.forEach(file -> words.add(file.toString()));
        return words;
    }

    private static List<Path> histories(Path folder, int count) throws IOException {
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Path file = folder.resolve("history-%s-of-%s.jsonl".formatted(i + 1, count));
            Files.writeString(
                    file,
                    """
                    {"time":1000000,"process":0,"type":"invoke","f":"write","key":"x","value":%1$s}
                    {"time":2000000,"process":0,"type":"ok","f":"write","key":"x"}
                    {"time":3000000,"process":1,"type":"invoke","f":"read","key":"x"}
                    {"time":4000000,"process":1,"type":"ok","f":"read","key":"x","value":%1$s}
                    """
                            .formatted(i));
            files.add(file);
        }
        return files;
    }

    /// Measures the programs alternately, so that other load on the machine affects all of them.
    private Map<String, List<Double>> measure(Map<String, List<String>> programs)
            throws IOException, InterruptedException {
        Map<String, List<Double>> millis = new LinkedHashMap<>();
        // The first round does not count: it fills the disk cache, and the launcher may build.
        for (int round = 0; round <= rounds; round++) {
            for (Map.Entry<String, List<String>> program : programs.entrySet()) {
                double taken = millis(program.getValue());
                if (round > 0) {
                    millis.computeIfAbsent(program.getKey(), name -> new ArrayList<>()).add(taken);
                }
            }
        }
        return millis;
    }

    private static double millis(List<String> words) throws IOException, InterruptedException {
        long start = System.nanoTime();
        int exitCode =
                new ProcessBuilder(words)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor();
        if (exitCode == ExitCode.FAILED.number()) {
            throw new IOException(String.join(" ", words) + " ended with " + exitCode);
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static void rows(Map<String, List<Double>> measured, Table table) {
        double least = Comparison.median(measured.values().iterator().next());
        measured.forEach((name, millis) ->
                table.row(
                        name,
                        Comparison.number("%,.0f", Comparison.median(millis)),
                        Comparison.number("%,.0f", Collections.min(millis))
                                + ".."
                                + Comparison.number("%,.0f", Collections.max(millis)),
                        Comparison.number("%.1f", Comparison.median(millis) / least)));
    }
}
