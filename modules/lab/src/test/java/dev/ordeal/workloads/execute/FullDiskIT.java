package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nightly")
final class FullDiskIT {
    /// The scripts run in a mount namespace of their own. Their arguments are the command of Ordeal.
    private static final String SMALL_DISK =
            "mkdir results && mount -t tmpfs -o size=200m,nr_inodes=600 tmpfs results || exit\n";

    private static final String USE_ALL_SPACE = "cat /dev/zero > results/filler 2> /dev/null";
    private static final String USE_ALL_INODES =
            "seq -f results/filler-%g 600 | xargs touch 2> /dev/null";

    @TempDir Path directory;

    private String runOnSmallDisk(String script) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder shell =
                new ProcessBuilder(
                        "unshare",
                        "-Urm",
                        "sh",
                        "-c",
                        SMALL_DISK + script,
                        "sh",
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-Dlogback.configurationFile=logback-ordeal.xml",
                        "-jar",
                        NewJvm.ORDEAL_JAR.toString());
        shell.environment().put("ORDEAL_VERBOSE", "1");
        return NewJvm.outputOf(
                shell.directory(directory.toFile()).redirectErrorStream(true).start());
    }

    @ParameterizedTest
    @ValueSource(strings = {USE_ALL_SPACE, USE_ALL_INODES})
    void aRunWhoseDiskFillsUpEndsUndecidedWithAReport(String fill) throws Exception {
        String script =
                """
                "$@" run register --cluster process --nodes 1 --rate 20 --time 2m --seed 1 & run=$!
                until grep -qs '"phase":"load"' results/runs/*/history.jsonl; do kill -0 $run || exit; sleep 0.1; done
                FILL
                wait $run; code=$?
                test -s results/latest/report.html && exit $code
                """;

        assertThat(runOnSmallDisk(script.replace("FILL", fill)))
                .containsPattern("UNDECIDED: the disk of \\S+ is full.*\nexit code 2$")
                .doesNotContain("Exception", "logback");
    }

    @Test
    void aRunOnAFullDiskIsUndecided() throws Exception {
        assertThat(runOnSmallDisk(USE_ALL_SPACE + "; \"$@\" run register --cluster sim"))
                .containsPattern("UNDECIDED: .*No space left on device.*\nexit code 2$")
                .doesNotContain("Exception");
    }

    @Test
    void aNightWaitsUntilTheDiskHasRoomAgain() throws Exception {
        Files.writeString(
                directory.resolve("suite.yaml"),
                """
                budget: 3m
                campaigns:
                  recorded: {run: register, cluster: sim, faults: none, time: 2s, runs: 4}
                  unrecorded: {sim: register, runs: 2}
                """);
        String script =
                """
                "$@" nightly suite.yaml --date 2027-03-31 > out 2>&1 & night=$!
                await() { until grep -qs "$@"; do kill -0 $night || { cat out; exit; }; sleep 0.05; done; }
                await -r verdict results/runs
                FILL
                await '^unrecorded: ' out
                rm results/filler*
                wait $night; code=$?
                cat out results/nights/2027-03-31/summary.md
                exit $code
                """;

        assertThat(runOnSmallDisk(script.replace("FILL", USE_ALL_INODES)))
                .containsSubsequence(
                        "incident at ",
                        "trying again in 5 s",
                        "unrecorded: 2 runs",
                        "recorded: 4 runs, 0 violated, 0 undecided, ",
                        "summary: ",
                        "incident at ")
                .containsPattern("recorded: 4 runs, 0 violated, 0 undecided, \\d+ s\n")
                .doesNotContain("Exception")
                .endsWith("exit code 0");
    }
}
