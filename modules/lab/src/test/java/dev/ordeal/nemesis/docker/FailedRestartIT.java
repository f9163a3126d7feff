package dev.ordeal.nemesis.docker;

import static dev.ordeal.nemesis.docker.RelayedRun.await;
import static dev.ordeal.nemesis.docker.RelayedRun.docker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.failure.Excuse;
import dev.ordeal.nemesis.cluster.Command;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that exits when it is started after a fault is a violation on every kind of real cluster. Ordeal's own kill before that
/// start is never an incident.
final class FailedRestartIT {
    /// Takes the data directory. A killed node leaves its lock behind, so only its first start succeeds.
    private static final String STARTS_ONCE =
            """
            mkdir "$1/lock" || exit 3
            exec python3 -S -B "$(dirname "$0")/store.py" "$1" n1 none
            """;

    private static final String ALWAYS_STARTS = STARTS_ONCE.replace("mkdir", "mkdir -p");

    @TempDir Path directory;

    private final String name = "store-" + UUID.randomUUID().toString().substring(0, 8);
    private RelayedRun run;

    @BeforeEach
    void createRun() throws IOException {
        run = new RelayedRun(directory, /* hasBug= */ false, 60);
        Files.writeString(run.directory.resolve("node.sh"), STARTS_ONCE);
    }

    @AfterEach
    void closeRun() throws IOException {
        run.close();
    }

    @Test
    @Tag("landing")
    void aProcess() throws Exception {
        assertViolatedOn("process");
    }

    @Test
    void aProcessInANetworkNamespace() throws Exception {
        assertViolatedOn("netns");
    }

    @Test
    @Tag("docker")
    void aContainerThatOrdealHasCreated() throws Exception {
        assertViolatedOn("docker");
    }

    private void assertViolatedOn(String cluster) throws Exception {
        run.describe(
                """
                nodes: 1
                start: [sh, node.sh, "{data}"]
                environment: {LISTEN: "{listen:client}"}
                docker: {packages: [python3]}
                """);
        assertViolated("--faults kill:one --cluster " + cluster, "exit code 3");
    }

    @Test
    @Tag("landing")
    void aProcessThatAttachedCommandsStart() throws Exception {
        int port = findFreePort();
        Files.writeString(
                run.directory.resolve("start.sh"),
                """
                LISTEN=127.0.0.1:%s sh node.sh . > log 2>&1 < /dev/null &
                echo $! > pid
                """
                        .formatted(port));
        run.describe(
                """
                attach:
                  nodes: {n1: {client: "127.0.0.1:%s"}}
                  kill: [sh, -c, "kill -9 $(cat pid)"]
                  start: [sh, start.sh]
                  state: [sh, -c, "ps -o stat= -p $(cat pid) | grep -qv Z && echo running || echo down"]
                """
                        .formatted(port));
        var started = new ProcessBuilder("sh", "start.sh").directory(run.directory.toFile());
        assertThat(Command.run(started).succeeded()).isTrue();

        assertViolated("--faults kill:one", "its state is \"down\"");
    }

    @Test
    @Tag("docker")
    void anAttachedContainer() throws Exception {
        try {
            attachToContainer("");
            assertViolated("--faults kill:one", "exit code 3");
        } finally {
            removeContainer();
        }
    }

    @ParameterizedTest
    @Tag("docker")
    @ValueSource(strings = {"kill:one", "stop:one"})
    void aComposeService(String fault) throws Exception {
        describeComposeProject("no");
        assertViolated("--faults " + fault, "");
    }

    /// The policy excuses the first exits, until the node has used up its restarts or its time to recover.
    @ParameterizedTest
    @Tag("docker")
    @CsvSource({
        "on-failure:2, exit code 3",
        "always, 'exit code 3, it keeps exiting after healing'"
    })
    void aComposeServiceThatItsPolicyRestartsInVain(String restartPolicy, String exit)
            throws Exception {
        describeComposeProject(restartPolicy);
        assertViolated("--faults kill:one", exit);
        assertThat(run.readHistories()).contains(Excuse.RESTART_POLICY.words());
    }

    @Test
    @Tag("docker")
    void aKillFromOutsideAfterARestartIsStillAnIncident() throws Exception {
        Files.writeString(run.directory.resolve("node.sh"), ALWAYS_STARTS);
        describeComposeProject("no");
        run.startRun("--faults kill:one --time 2m");
        run.awaitLoad();
        String container =
                docker("ps", "-aq", "--filter", "label=com.docker.compose.service=" + name);
        await("Ordeal's own kill", () -> run.readHistories().contains("\"f\":\"kill\""));

        // A kill that coincides with one of Ordeal's own is not noticed, so it is repeated.
        await(
                "the incident",
                () -> {
                    var _ = Command.run(new ProcessBuilder("docker", "kill", container));
                    return !run.incidents().isEmpty() || !run.process().isAlive();
                });

        assertThat(run.awaitExit()).as(run::output).isEqualTo(2);
        assertThat(run.incidents()).containsExactly("node-disturbed");
    }

    /// A command of a fault may end its target if a later step starts it.
    @ParameterizedTest
    @Tag("docker")
    @ValueSource(strings = {"kill", "restart -t 0"})
    void aFaultWhoseCommandEndsItsContainerIsNoIncident(String verb) throws Exception {
        Files.writeString(run.directory.resolve("node.sh"), ALWAYS_STARTS);
        try {
            attachToContainer(
                    "faults: {crash: {do: [[sh, -c, docker %s %s], {wait: 2s}, start]}}\n"
                            .formatted(verb, name));
            run.startRun("--faults crash --time 12s");

            var _ = run.awaitExit();

            assertThat(run.incidents()).as(run::output).isEmpty();
            assertThat(run.output()).containsPattern("crash: [1-9]").doesNotContain("VIOLATED");
        } finally {
            removeContainer();
        }
    }

    /// Interrupts the run after the node's failure. Otherwise it would wait for minutes for the dead node to answer a probe.
    private void assertViolated(String options, String exit) throws Exception {
        run.startRun("--time 4s " + options);
        await("the failed restart", () -> !run.process().isAlive() || run.hasUnexcusedFailure());
        run.process().toHandle().destroy();

        assertThat(run.awaitExit()).as(run::output).isEqualTo(1);
        assertThat(run.output()).contains("VIOLATED: n1 ended by itself: " + exit);
        assertThat(run.incidents()).isEmpty();
    }

    private void attachToContainer(String furtherKeys) throws Exception {
        int port = findFreePort();
        docker(
                "run",
                "-d",
                "--name=" + name,
                "--publish=127.0.0.1:" + port + ":8000",
                "--volume=" + run.directory + ":/store:ro",
                RelayedRun.findPythonImage(directory),
                "sh",
                "/store/node.sh",
                "/tmp");
        run.describe(
                "attach: {nodes: {n1: {client: \"127.0.0.1:%s\", container: %s}}}\n%s"
                        .formatted(port, name, furtherKeys));
    }

    private void removeContainer() throws IOException {
        var _ = Command.run(new ProcessBuilder("docker", "rm", "-f", name));
    }

    private void describeComposeProject(String restartPolicy) throws Exception {
        Files.writeString(
                run.directory.resolve("compose.yaml"),
                """
                services:
                  %s:
                    image: %s
                    restart: "%s"
                    stop_grace_period: 1s
                    ports: ["127.0.0.1::8000"]
                    volumes: ["./store.py:/store.py:ro", "./node.sh:/node.sh:ro"]
                    command: [sh, /node.sh, /tmp]
                """
                        .formatted(name, RelayedRun.findPythonImage(directory), restartPolicy));
        run.describe("compose: {file: compose.yaml, nodes: [%s]}\n".formatted(name));
    }

    private static int findFreePort() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            return free.getLocalPort();
        }
    }
}
