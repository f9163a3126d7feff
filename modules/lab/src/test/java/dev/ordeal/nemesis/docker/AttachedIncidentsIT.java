package dev.ordeal.nemesis.docker;

import static dev.ordeal.nemesis.docker.RelayedRun.await;
import static dev.ordeal.nemesis.docker.RelayedRun.docker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Command;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Disturbs runs on attached containers and on compose projects. Only containers and connections of the test's own are touched.
@Tag("docker")
final class AttachedIncidentsIT {
    @TempDir Path directory;

    private final String service = "store-" + UUID.randomUUID().toString().substring(0, 8);

    private RelayedRun correctStore() throws IOException {
        return new RelayedRun(directory, /* hasBug= */ false, 60);
    }

    @ParameterizedTest
    @CsvSource({
        "restart -t 1, 2, node-disturbed",
        "rm -f, 2, node-disturbed",
        "pause, 2, node-disturbed",
        "exec % pkill -9 python3, 1, "
    })
    void attachedContainersAreJudgedByWhoEndedThem(
            String command, int exitCode, @Nullable String incident) throws Exception {
        try (RelayedRun run = correctStore()) {
            String container = "ordeal-attached-" + UUID.randomUUID();
            int port;
            try (ServerSocket free = new ServerSocket(0)) {
                port = free.getLocalPort();
            }
            docker(
                    "run",
                    "-d",
                    "--name",
                    container,
                    "-p",
                    "127.0.0.1:" + port + ":8000",
                    "-v",
                    run.directory + ":/store:ro",
                    RelayedRun.findPythonImage(directory),
                    "sh",
                    "-c",
                    "python3 -S -B /store/store.py /tmp n1 none; exit 3");
            try {
                run.describe(
                        "attach: {nodes: {n1: {client: \"127.0.0.1:%s\", container: %s}}}\n"
                                .formatted(port, container));
                run.startRun("--time 10s");
                run.awaitLoad();

                docker(
                        (command.contains("%")
                                        ? command.replace("%", container)
                                        : command + " " + container)
                                .split(" ", -1));

                assertThat(run.awaitExit()).as(run::output).isEqualTo(exitCode);
                assertThat(run.incidents()).isEqualTo(Stream.ofNullable(incident).toList());
            } finally {
                var _ = Command.run(new ProcessBuilder("docker", "rm", "-f", container));
            }
        }
    }

    @Test
    void aComposeServiceThatExceedsItsMemoryLimitIsAViolation() throws Exception {
        try (RelayedRun run = correctStore()) {
            startComposeRun(run, "--time 5s");

            docker("exec", findServiceContainer(), "touch", "/tmp/grow");

            assertThat(run.awaitExit()).as(run::output).isEqualTo(1);
            assertThat(run.output()).contains("out of memory");
            assertThat(run.incidents()).isEmpty();
        }
    }

    @Test
    void aComposeProjectWhoseEngineIsLostIsRemovedWhenItComesBack() throws Exception {
        try (RelayedRun run = correctStore()) {
            startComposeRun(run, "--time 2m --faults pause");

            run.relay.close();

            assertThat(run.awaitExit()).as(run::output).isEqualTo(2);
            assertThat(run.incidents()).containsExactly("engine-lost");
            assertThat(findServiceContainer()).isNotEmpty();
            run.relay.open();
            await("the removal of the project", () -> findServiceContainer().isEmpty());
        }
    }

    /// The service's first process allocates a gigabyte as soon as the file /tmp/grow exists.
    private void startComposeRun(RelayedRun run, String options) throws Exception {
        Files.writeString(
                run.directory.resolve("compose.yaml"),
                """
                services:
                  %s:
                    image: %s
                    mem_limit: 100m
                    ports: ["127.0.0.1::8000"]
                    volumes: ["./store.py:/store.py:ro"]
                    command:
                      - sh
                      - -c
                      - |
                        python3 -S -B /store.py /tmp n1 none &
                        until [ -e /tmp/grow ]; do sleep 0.1; done
                        exec python3 -c 'b"x" * 10**9'
                """
                        .formatted(service, RelayedRun.findPythonImage(directory)));
        run.describe("compose: {file: compose.yaml, nodes: [%s]}\n".formatted(service));
        run.startRun(options);
        run.awaitLoad();
    }

    /// Returns its id; empty if there is none.
    private String findServiceContainer() throws IOException {
        return docker("ps", "-aq", "--filter", "label=com.docker.compose.service=" + service);
    }
}
