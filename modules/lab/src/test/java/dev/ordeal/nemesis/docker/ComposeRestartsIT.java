package dev.ordeal.nemesis.docker;

import static dev.ordeal.nemesis.docker.RelayedRun.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the restart policy of a compose project's node excuses on the engine, and what it does not. [FailedRestartIT] has the nodes
/// that never recover.
@Tag("docker")
final class ComposeRestartsIT {
    private static final String SERVE = "python3 -S -B /store.py /tmp n1 none";

    @TempDir Path directory;
    private RelayedRun run;

    @BeforeEach
    void createRun() throws IOException {
        run = new RelayedRun(directory, /* hasBug= */ false, 60);
        Files.createDirectory(run.directory.resolve("signals"));
    }

    @AfterEach
    void closeRun() throws IOException {
        run.close();
    }

    /// Starts a run whose node has `restart: always`, and runs these commands at one of its starts, before it serves.
    private void startRun(int numberOfStart, String commands, String options) throws Exception {
        Files.writeString(
                run.directory.resolve("node.sh"),
                """
                echo >> /tmp/starts
                if [ "$(wc -l < /tmp/starts)" = %s ]; then %s; fi
                exec %s
                """
                        .formatted(numberOfStart, commands, SERVE));
        Files.writeString(
                run.directory.resolve("compose.yaml"),
                """
                services:
                  store:
                    image: %s
                    restart: always
                    volumes: ["./store.py:/store.py:ro", "./node.sh:/node.sh:ro", "./signals:/signals:ro"]
                    command: [sh, /node.sh]
                """
                        .formatted(RelayedRun.findPythonImage(directory)));
        run.describe("compose: {file: compose.yaml, nodes: [store]}\n");
        run.startRun(options);
    }

    @ParameterizedTest
    @CsvSource({"1, none", "2, kill:one"})
    void anErrorExitDuringTheStartOrAfterAFaultIsExcused(int numberOfStart, String faults)
            throws Exception {
        startRun(numberOfStart, "exit 3", "--time 4s --faults " + faults);

        assertThat(run.awaitExit()).as(run::output).isZero();
        assertThat(run.output())
                .contains(
                        "excused (its restart policy starts it again): n1 ended by itself: exit code 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2 | python3 -c "import os; os.kill(os.getpid(), 11)"; exit $? | exit code 139
                    1 | python3 -c "import os; os.kill(os.getpid(), 11)"; exit $? | exit code 139
                    2 | echo "panic: the log has a gap"; exit 2                   | panic: the log has a gap
                    2 | python3 -c "assert 1 > 2"; exit $?                        | AssertionError
                    """)
    void aCrashIsAViolation(int numberOfStart, String crash, String evidence) throws Exception {
        startRun(numberOfStart, crash, "--time 4s --faults kill:one");
        assertViolated(evidence);
    }

    @Test
    void anErrorExitUnderLoadWithoutAnyFaultIsAViolation() throws Exception {
        startRun(
                1,
                SERVE + " & until [ -e /signals/end ]; do sleep 0.1; done; exit 3",
                "--time 2m --faults none");
        run.awaitLoad();
        Files.createFile(run.directory.resolve("signals/end"));

        assertViolated("exit code 3");
    }

    private void assertViolated(String evidence) throws Exception {
        await("the failure", () -> !run.process().isAlive() || run.hasUnexcusedFailure());
        run.process().toHandle().destroy();

        assertThat(run.awaitExit()).as(run::output).isEqualTo(1);
        assertThat(run.output()).containsPattern("VIOLATED: n1 ended by itself: .*" + evidence);
    }
}
