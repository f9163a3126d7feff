package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A correct store and three mutants of it, as programs. Their load is so short and thin that only the probes can find them.
@Tag("nightly")
final class MutantProgramsIT {
    private static final String DESCRIPTION =
            """
            ports: {client: 8000, peer: 9000}
            inherit: none
            start: [python3, -S, -B, mutant.py, "{data}", "{id}", "{others:{id}={address:peer}}", MUTANT]
            docker: {packages: [python3]}
            leader: "http://{ip}:{client}/leader"
            failover: true
            claims: {register: linearizable}
            operations:
              read: {http: "GET /{key}", absent: [404], fail: [503]}
              write: {http: "PUT /{key}/{value}", fail: [503]}
              cas:
                http: "PUT /{key}/{value}/{expected}"
                refused: [409]
                fail: [503]
                if_absent: {http: "PUT /{key}/{value}/absent", refused: [409], fail: [503]}
            """;

    @TempDir private Path directory;

    private String run(String mutant, String cluster, int exitCode) throws IOException {
        DescribedService store = new DescribedService(directory);
        store.write("mutant.py", DESCRIPTION.replace("MUTANT", mutant));
        return store.ordeal(
                exitCode,
                "run register --system DIR/ordeal.yaml --results DIR/results --faults partition --time 2s --rate 5 --keys 100 --seed 1 --cluster "
                        + cluster);
    }

    private void assertOnlyMutantsAreViolated(String mutant, String cluster) throws IOException {
        if (mutant.equals("none")) {
            assertThat(run(mutant, cluster, 0))
                    .containsPattern("✓ a deposed leader .* opportunit")
                    .doesNotContain("; not tested");
        } else {
            assertThat(run(mutant, cluster, 1)).contains("VIOLATED");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "none",
                "cas-never-compares",
                "leader-reads-locally",
                "leader-acknowledges-at-once"
            })
    void inSimulation(String mutant) throws IOException {
        assertOnlyMutantsAreViolated(mutant, "virtual");
    }

    @Tag("docker")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "none",
                "cas-never-compares",
                "leader-reads-locally",
                "leader-acknowledges-at-once"
            })
    void inDocker(String mutant) throws IOException {
        assertOnlyMutantsAreViolated(mutant, "docker");
    }
}
