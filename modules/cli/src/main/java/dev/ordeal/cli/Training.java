package dev.ordeal.cli;

import dev.ordeal.nemesis.virtual.LinuxCluster;
import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;

/// Runs the commands that must start quickly, in one process. The launcher calls it once, so that the JVM archives their classes.
final class Training {
    private static final int CROWD = 40;
    private static final int TIMEOUTS = 10;

    /// The arguments are histories, and at the end an `ordeal.yaml`.
    public static void main(String[] files) throws IOException {
        // Else each start would open every jar before that of the command line, to find this class.
        SignalMessage.register().withdraw();
        List<String> check = new ArrayList<>(List.of("check", "--model", "register"));
        check.addAll(List.of(files).subList(0, files.length - 1));
        List<String> run = List.of("run", "--system", files[files.length - 1]);

        if (Boolean.getBoolean("ordeal.training.runs")) {
            runAndInspect(Path.of(files[0]).resolveSibling("results"));
        }
        // Last, because a usual check hides the tested systems from its thread.
        String crowded = writeCrowdedHistory(Path.of(files[0]).resolveSibling("crowded.jsonl"));
        for (List<String> command :
                List.of(
                        check,
                        List.of("check", crowded, "--model", "register"),
                        List.of(
                                "check",
                                files[0],
                                "--model",
                                "register",
                                "--consistency",
                                "sequential"),
                        checkOfJepsen(Path.of(files[0]).resolveSibling("jepsen")),
                        checkOfTimeouts(Path.of(files[0]).resolveSibling("timeouts")),
                        run)) {
            var _ = Ordeal.withoutPicocli(command);
        }
    }

    /// Makes a run, and executes the commands that list and print. The run is simulated, because that works on any machine, and loads
    /// nearly the same classes as a run on real nodes.
    private static void runAndInspect(Path results) throws IOException {
        CommandLine ordeal = Main.commandLine();
        String run = "run register --cluster sim --time 1s --rate 30 --faults kill --seeds 1..1";
        List<String> arguments = new ArrayList<>(List.of(run.split(" ")));
        arguments.add("--results=" + results);
        ordeal.execute(arguments.toArray(String[]::new));
        var _ = LinuxCluster.whyNot();

        ordeal.execute("--help");
        ordeal.execute("systems");
        ordeal.execute("results", "list", "sim", "--results=" + results);
        for (Path recorded : Folders.list(results.resolve("runs"))) {
            for (String command : List.of("check", "verify", "timing")) {
                ordeal.execute(command, recorded.toString());
            }
        }
    }

    /// Writes a history with so many concurrent writes before a stale read that all searches take turns, and returns its path.
    private static String writeCrowdedHistory(Path file) throws IOException {
        String line =
                "{\"time\":%s,\"process\":%s,\"type\":\"%s\",\"f\":\"%s\",\"key\":\"x\",\"value\":%s}";
        List<String> lines = new ArrayList<>();
        for (String type : List.of("invoke", "ok")) {
            for (int process = 0; process < CROWD; process++) {
                lines.add(line.formatted(lines.size(), process, type, "write", process / 2));
            }
        }
        for (int value = CROWD / 2 - 1; value >= 0; value--) {
            lines.add(line.formatted(lines.size(), 0, "invoke", "write", value));
            lines.add(line.formatted(lines.size(), 0, "ok", "write", value));
            lines.add(line.formatted(lines.size(), 0, "invoke", "read", "null"));
            lines.add(line.formatted(lines.size(), 0, "ok", "read", Math.max(value, 1)));
        }
        return Files.write(file, lines).toString();
    }

    /// Writes a directory of logs with many unknown outcomes before a stale read or a lost write, and returns the command that checks it.
    private static List<String> checkOfTimeouts(Path directory) throws IOException {
        StringBuilder log = new StringBuilder();
        for (int process = 1; process <= TIMEOUTS; process++) {
            log.append(formatLogLines(process, "write", 3 + process % 3, "info"));
        }
        for (int value : List.of(1, 2, 1, 2)) {
            log.append(formatLogLines(0, "write", value, "ok"));
            log.append(formatLogLines(0, "cas", "[0 1]", "fail"));
            log.append(formatLogLines(0, "read", value, "ok"));
        }
        String read = formatLogLines(0, "read", 1, "ok");
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("stale.log"), log + read);
        Files.writeString(
                directory.resolve("lost.log"),
                log
                        + formatLogLines(0, "write", 1, "ok")
                        + formatLogLines(0, "write", 0, "ok")
                        + read.repeat(2));
        return List.of("check", directory.toString(), "--model", "cas-register");
    }

    /// The call and the return of an operation in Jepsen's log.
    private static String formatLogLines(int process, String f, Object value, String outcome) {
        String line = "INFO jepsen.util - %s :%s :%s %s%n";
        return line.formatted(process, "invoke", f, value)
                + line.formatted(process, outcome, f, value);
    }

    /// Writes a directory of violated histories in Jepsen's formats, which need the search, and returns the command that checks it.
    private static List<String> checkOfJepsen(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("register.log"),
                formatLogLines(0, "put", 1, "ok").repeat(2)
                        + formatLogLines(0, "cas", "[3 4]", "fail")
                        + formatLogLines(0, "cas", "[1 2]", "ok")
                        + formatLogLines(0, "get", 1, "ok")
                        + formatLogLines(0, "put", 3, "info"));
        String edn =
                "{:process 0 :type :invoke :f :%1$s :key 1 :value \"%2$s\"}%n{:process 0 :type :ok :f :%1$s :key 1 :value \"%2$s\"}%n";
        Files.writeString(
                directory.resolve("texts.edn"),
                edn.formatted("get", "")
                        + edn.formatted("append", "a")
                        + edn.formatted("append", "b")
                        + edn.formatted("get", "ab")
                        + edn.formatted("append", "c")
                        + edn.formatted("get", "ab"));
        return List.of("check", directory.toString(), "--model", "kv-append");
    }
}
