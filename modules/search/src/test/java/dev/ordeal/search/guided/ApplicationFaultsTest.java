package dev.ordeal.search.guided;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.search.Specs;
import dev.ordeal.search.Tolerance;
import dev.ordeal.workloads.plan.RunSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApplicationFaultsTest {
    @TempDir private Path directory;

    private RunSpec spec(String tolerates) throws IOException {
        String description =
                """
                name: shop
                services:
                  api: {start: [api], ports: {client: 8000}}
                  db: {start: [db], chores: {vacuum: [vacuumdb]}}
                client: [client]
                claims: {register: linearizable}
                """;
        return Specs.ofRegisters(
                Files.writeString(directory.resolve("ordeal.yaml"), description + tolerates)
                        .toString(),
                2);
    }

    @Test
    void aChoreGoesToItsOwnService() throws IOException {
        assertThat(Tolerance.faults(spec("")))
                .extracting(Fault::text)
                .contains("chore vacuum:db")
                .doesNotContain("chore vacuum");
        assertThat(Tolerance.parse("chore", spec("")))
                .extracting(Fault::text)
                .containsExactly("chore vacuum:db");
    }

    @Test
    void otherSearchesGetThemOnlyByName() throws IOException {
        RunSpec spec = spec("tolerates: {power: true, 'tcp:split': true}");
        assertThat(Tolerance.faults(spec))
                .extracting(Fault::text)
                .contains("tcp split")
                .doesNotContain("stop one", "tcp break", "power silent");
        assertThat(Tolerance.ofApplications(spec))
                .extracting(Fault::text)
                .contains("stop one", "tcp break", "power silent");
    }

    @Test
    void theyGoWithWhatTheyNeed() throws IOException {
        assertThat(
                        Tolerance.ofApplications(
                                spec("tolerates: {'kill:db': false, 'network:reset': false}")))
                .extracting(Fault::text)
                .containsExactly(
                        "stop one:api",
                        "stop all:api",
                        "stop rolling:api",
                        "tcp split",
                        "tcp small-buffers",
                        "power silent:api");
    }
}
