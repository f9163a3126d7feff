package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.Bound;
import dev.ordeal.workloads.plan.ChecksTurnedOff;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.sim.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AvailabilityTurnedOffTest {
    private static final String STORE =
            """
            name: store
            ports: {client: 8000}
            start: [store]
            claims: {register: linearizable}
            operations:
              read: {http: "GET /{key}", absent: [404]}
              write: {http: "PUT /{key}/{value}"}
              cas: {http: "PUT /{key}/{value}/{expected}", refused: [409]}
            """;

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "availability: false, availability: false",
        "failover: false, failover: false",
        "availability: {quorum: 3}, quorum: 3"
    })
    void theBoundNamesTheKeyOfTheDescription(String key, String name) throws IOException {
        Path file = Files.writeString(folder.resolve("ordeal.yaml"), STORE + key);
        RunSpec spec =
                new TestSpec(file.toString(), RunSpec.ClusterKind.PROCESS)
                        .faults("kill")
                        .nodes(3)
                        .spec();

        assertThat(
                        ChecksTurnedOff.find(Scenario.of(spec, Simulation.calm(spec)))
                                .map(Bound::toLine))
                .contains(
                        "Bound (check-off): turned off: availability during faults (" + name + ")");
    }
}
