package dev.ordeal.cli.night;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import dev.ordeal.descriptions.fetch.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Two nights of the Raft server of the benchmarks, with two bugs that both show as stale reads.
@Timeout(900)
final class KnownBugIT {
    private static final Path SOURCES =
            Path.of(
                    System.getProperty("ordeal.home"),
                    "modules/benchmarks/src/main/resources/benchmarks/raft");

    @TempDir private Path folder;

    private String night(String date, String bug, String options) throws Exception {
        Files.writeString(
                folder.resolve("ordeal.yaml"),
                Files.readString(SOURCES.resolve("ordeal.yaml"))
                        .replace("BUG: none", "BUG: " + bug));
        Files.writeString(
                folder.resolve("suite.yaml"),
                "name: r\nbudget: 10m\ncampaigns: {s: {explore: register, system: ordeal.yaml, nodes: 3, %s}}"
                        .formatted(options));
        return NewJvm.ordeal(
                folder, List.of("nightly", "suite.yaml", "--date", date, "--revision", bug));
    }

    @Test
    void aKnownLocalReadHidesNoMissingFsyncEvenWithoutTimeToShrink() throws Exception {
        for (String program : List.of("server", "client")) {
            var _ =
                    Commands.run(
                            List.of(
                                    "cc",
                                    "-O2",
                                    "-static",
                                    "-pthread",
                                    "-w",
                                    "-o",
                                    program,
                                    SOURCES + "/" + program + ".c"),
                            folder);
        }
        assertThat(night("2026-12-01", "local-read", "faults: partition, runs: 12, shrink: 1m"))
                .containsPattern("NEW .*stale read, needs a delay");

        assertThat(
                        night(
                                "2026-12-02",
                                "no-sync",
                                "faults: 'partition,power', runs: 12, shrink: 1s"))
                .containsPattern("NEW .*(needs lost disk writes|with disk faults)")
                .endsWith("exit code 1");
    }
}
