package dev.ordeal.nemesis.docker;

import static dev.ordeal.nemesis.docker.RelayedRun.await;
import static dev.ordeal.nemesis.docker.RelayedRun.docker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.results.night.Night;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Disturbs whole runs and a night in Docker. Only containers and connections of the test's own are touched.
@Tag("docker")
final class IncidentsIT {
    private static final String LONG_RUN = "--cluster docker --faults partition --time 2m";

    @TempDir Path directory;

    private RelayedRun correctStore() throws IOException {
        return new RelayedRun(directory, /* hasBug= */ false, 60);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "restart -t 0", "pause", "network disconnect NETWORK"})
    void whatSomeoneElseDoesToAContainerIsNoViolation(String command) throws Exception {
        try (RelayedRun run = correctStore()) {
            run.startRun(LONG_RUN);
            run.awaitLoad();
            String container = run.findContainers("-n2-").getFirst();
            String network = docker("inspect", "-f", "{{.HostConfig.NetworkMode}}", container);

            docker((command.replace("NETWORK", network) + " " + container).split(" ", -1));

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
            assertThat(night.bounds())
                    .anyMatch(bound -> bound.sentence().startsWith("incident at "));
            assertThat(run.directory.resolve("results/nights/2027-03-31/summary.md"))
                    .content()
                    .contains("Docker engine");
            run.awaitNoLeftovers();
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
                            .formatted(RelayedRun.findPythonImage(directory)));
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
