package dev.ordeal.cli;

import dev.ordeal.nemesis.virtual.LinuxCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the commands that must start quickly, in one process. The launcher calls it once, so that the JVM archives their classes.
final class Training {
    private static final int CROWD = 40;

    /// The arguments are histories, and at the end an `ordeal.yaml`.
    public static void main(String[] files) throws IOException {
        // Else each start would open every jar before that of the command line, to find this class.
        SignalMessage.register().withdraw();
        List<String> check = new ArrayList<>(List.of("check", "--model", "register"));
        check.addAll(List.of(files).subList(0, files.length - 1));
        List<String> run = List.of("run", "--system", files[files.length - 1]);

        if (Boolean.getBoolean("ordeal.training.runs")) {
            // The simulator needs nothing of this machine, and nearly the same classes.
            String results = Path.of(files[0]).resolveSibling("results").toString();
            Main.commandLine()
                    .execute(
                            "run",
                            "register",
                            "--cluster",
                            "sim",
                            "--time",
                            "1s",
                            "--rate",
                            "30",
                            "--faults",
                            "kill",
                            "--seeds",
                            "1..1",
                            "--results",
                            results);
            var _ = LinuxCluster.whyNot();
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
                        run)) {
            var _ = Ordeal.withoutPicocli(command);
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

    /// Writes a directory of violated histories in Jepsen's formats, which need the search, and returns the command that checks it.
    private static List<String> checkOfJepsen(Path directory) throws IOException {
        Files.createDirectories(directory);
        String log =
                "INFO jepsen.util - 0 :invoke :%1$s %2$s%nINFO jepsen.util - 0 :%3$s :%1$s %2$s%n";
        Files.writeString(
                directory.resolve("register.log"),
                log.formatted("put", 1, "ok").repeat(2)
                        + log.formatted("cas", "[3 4]", "fail")
                        + log.formatted("cas", "[1 2]", "ok")
                        + log.formatted("get", 1, "ok")
                        + log.formatted("put", 3, "info"));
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
