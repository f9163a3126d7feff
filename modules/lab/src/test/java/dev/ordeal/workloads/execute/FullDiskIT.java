package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
final class FullDiskIT {
    /// Runs in a mount namespace of its own. Its arguments are the command of Ordeal.
    private static final String FILL_DURING_LOAD =
            """
            mkdir results && mount -t tmpfs -o size=200m tmpfs results || exit
            "$@" run register --cluster process --nodes 1 --rate 20 --time 2m --seed 1 & run=$!
            until grep -qs '"phase":"load"' results/runs/*/history.jsonl; do kill -0 $run || exit; sleep 0.1; done
            cat /dev/zero > results/filler 2> /dev/null
            wait $run; code=$?
            test -s results/latest/report.html && exit $code
            """;

    @Test
    void aRunWhoseDiskFillsUpEndsUndecidedWithAReport(@TempDir Path directory) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder script =
                new ProcessBuilder(
                        "unshare",
                        "-Urm",
                        "sh",
                        "-c",
                        FILL_DURING_LOAD,
                        "sh",
                        java,
                        "-jar",
                        NewJvm.ORDEAL_JAR.toString());

        String output =
                NewJvm.outputOf(
                        script.directory(directory.toFile()).redirectErrorStream(true).start());

        assertThat(output)
                .containsPattern("UNDECIDED: the disk of \\S+ is full.*\nexit code 2$")
                .doesNotContain("Exception");
    }
}
