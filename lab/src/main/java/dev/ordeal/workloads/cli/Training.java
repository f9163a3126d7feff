package dev.ordeal.workloads.cli;

import dev.ordeal.nemesis.jvm.LinuxCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs the commands that must start quickly, in one process. The launcher calls it once, so that the JVM archives their classes.
final class Training {
    /// The arguments are histories, and at the end an `ordeal.yaml`.
    public static void main(String[] files) {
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
            var unused = LinuxCluster.whyNot();
        }
        // Last, because a usual check hides the tested systems from its thread.
        for (List<String> command : List.of(check, run)) {
            var unused = Ordeal.withoutPicocli(command);
        }
    }
}
