package dev.ordeal.nemesis.docker;

import static dev.ordeal.nemesis.docker.RelayedRun.await;
import static dev.ordeal.nemesis.docker.RelayedRun.docker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.nemesis.cluster.Command;
import dev.ordeal.results.night.Night;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Disturbs whole runs and a night in Docker. Only containers and connections of the test's own are touched.
@Tag("docker")
final class IncidentsIT {
    private static final String LONG_RUN = "--cluster docker --faults partition --time 2m";

    private static @Nullable String pythonImage;

    @TempDir Path directory;

    private RelayedRun correctStore() throws IOException {
        return new RelayedRun(directory, /* hasBug= */ false, 60);
    }

    @Test
    void aContainerThatSomeoneElseKillsIsNoViolation() throws Exception {
        try (RelayedRun run = correctStore()) {
            run.startRun(LONG_RUN);
            run.awaitLoad();

            docker("kill", run.findContainers("-n2-").getFirst());

            assertThat(run.awaitExit()).as(run::output).isEqualTo(2);
            assertThat(run.incidents()).containsExactly("node-disturbed");
            assertThat(NewJvm.ordeal(run.directory, List.of("check", "results/latest")))
                    .contains("from outside")
                    .endsWith("exit code 2");
        }
    }

    @Test
    void aNodeThatCrashesIsStillAViolation() throws Exception {
        try (RelayedRun run = correctStore()) {
            Path description = run.directory.resolve("ordeal.yaml");
            Files.writeString(
                    description,
                    Files.readString(description).replace("start: [", "start: [sh, crash.sh, "));
            Files.writeString(
                    run.directory.resolve("crash.sh"),
                    "(until [ -e %s/crash ]; do sleep 0.1; done; kill -SEGV $$) &\nexec \"$@\"\n"
                            .formatted(run.directory));
            run.startRun("--cluster docker --time 3s");
            run.awaitLoad();

            Files.createFile(run.directory.resolve("crash"));
            await("the crash", () -> run.readHistories().contains("SIGSEGV"));
            Files.delete(run.directory.resolve("crash"));

            assertThat(run.awaitExit()).as(run::output).isEqualTo(1);
            assertThat(run.incidents()).isEmpty();
        }
    }

    @Test
    void helpersAreStartedAgainAndTheRunStaysValid() throws Exception {
        try (RelayedRun run = correctStore()) {
            run.startRun("--cluster docker --faults partition --time 15s");
            run.awaitLoad();

            docker("kill", run.findContainers("ordeal-helper").getFirst());

            assertThat(run.awaitExit()).as(run::output).isZero();
            assertThat(run.incidents()).containsExactly("helper-restarted");
        }
    }

    @Test
    void sigtermEndsARunWhoseEngineHangsAndTheWatchdogCleansUp() throws Exception {
        // With this deadline, only the signal can end the run in time.
        try (RelayedRun run = new RelayedRun(directory, /* hasBug= */ false, 3_600)) {
            run.startRun("--cluster docker --faults partition,kill --time 2m");
            run.awaitLoad();

            run.relay.setFrozen(true);
            run.process().toHandle().destroy();

            assertThat(run.awaitExit()).as(run::output).isEqualTo(2);
            assertThat(run.directory.resolve("results/latest/report.html")).isNotEmptyFile();
            run.relay.close();
            run.relay.setFrozen(false);
            run.relay.open();
            run.awaitNoLeftovers();
        }
    }

    @Test
    void aNightWaitsForTheEngineAndRepeatsTheRun() throws Exception {
        try (RelayedRun run = new RelayedRun(directory, /* hasBug= */ false, 18)) {
            Files.writeString(
                    run.directory.resolve("suite.yaml"),
                    "campaigns: {store: {run: register, system: ordeal.yaml, cluster: docker, faults: partition, time: 8s, rate: 60, runs: 1}}");
            run.start("nightly suite.yaml --date 2027-03-31");
            run.awaitLoad();

            run.relay.close();
            for (String node : run.findContainers("ordeal-node")) {
                docker("stop", "-t", "1", node);
            }
            await("the incident", () -> run.incidents().contains("engine-lost"));
            await(
                    "the report",
                    () -> Files.exists(run.directory.resolve("results/latest/report.html")));
            run.relay.open();

            assertThat(run.awaitExit()).as(run::output).isZero();
            Night night = Night.read(run.directory.resolve("results"), "2027-03-31").orElseThrow();
            assertThat(night.signatures()).isEmpty();
            assertThat(night.campaigns().getFirst().valid()).isOne();
            assertThat(night.warnings()).anyMatch(warning -> warning.startsWith("incident at "));
            assertThat(run.directory.resolve("results/nights/2027-03-31/summary.md"))
                    .content()
                    .contains("Docker engine");
            run.awaitNoLeftovers();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "restart -t 1, 2, node-disturbed",
        "rm -f, 2, node-disturbed",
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
                    findImage(),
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
                var unused = Command.run(new ProcessBuilder("docker", "rm", "-f", container));
            }
        }
    }

    /// Returns an image with Python, which a run has built.
    private String findImage() throws Exception {
        if (pythonImage != null) {
            return pythonImage;
        }
        try (RelayedRun run = correctStore()) {
            run.startRun(LONG_RUN);
            run.awaitLoad();
            pythonImage =
                    docker(
                            "inspect",
                            "--format",
                            "{{.Config.Image}}",
                            run.findContainers("-n1-").getFirst());
            run.process().toHandle().destroy();
            var unused = run.awaitExit();
            return pythonImage;
        }
    }

    @Test
    void aDockerfileThatNeedsBuildKitIsBuilt() throws Exception {
        try (RelayedRun run = correctStore()) {
            Path image = Files.createDirectory(run.directory.resolve("image"));
            Files.writeString(image.resolve("serve"), "#!/bin/sh\nexec python3 -S -B \"$@\"\n");
            Files.writeString(
                    image.resolve("Dockerfile"),
                    "FROM %s\nCOPY --chmod=755 serve /serve\nRUN --mount=type=tmpfs,target=/scratch touch /scratch/x\n"
                            .formatted(findImage()));
            Path description = run.directory.resolve("ordeal.yaml");
            Files.writeString(
                    description,
                    Files.readString(description)
                            .replace("python3, -S, -B,", "/serve,")
                            .replace("packages: [python3]", "build: image"));

            run.startRun("--cluster docker --time 2s");

            assertThat(run.awaitExit()).as(run::output).isZero();
        }
    }
}
