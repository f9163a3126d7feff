package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.NodeNames;
import dev.ordeal.workloads.plan.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A primary with an asynchronous standby behind a proxy. Chance decides which of the two begins as the primary.
final class FailoverIT {
    private static final String SERVICES =
            """
            name: standby
            services:
              a: {start: [python3, -S, standby.py, b], ports: [8000]}
              b: {start: [python3, -S, standby.py, a], ports: [8000]}
              proxy: {start: [python3, -S, standby.py, a, b], ports: {client: 8000}}
            """;

    @TempDir private Path directory;

    @Test
    void theFirstPassBeginsWithTheFailover() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "standby.py",
                SERVICES
                        + """
                        operations:
                          add: {http: "POST /rows/{key}/{value}"}
                        checks:
                          no row is lost: {each: add, http: "GET /row/{key}/{value}", wait: false}
                        """);

        assertThat(
                        service.ordeal(
                                1,
                                "explore --system DIR/ordeal.yaml --results DIR/results --seed 1 --tries 2 --shrink 0s"))
                .containsPattern("VIOLATED: try 1: no row is lost");
    }

    @Test
    void aBuiltInWorkloadGetsAFailoverThatHitsThePrimaryWhateverItsNameIs() throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "standby.py",
                SERVICES
                        + """
                        claims: {set: linearizable}
                        operations:
                          add: {http: "POST /rows/{key}/{value}"}
                          read: {http: "GET /rows/{key}"}
                        """);

        assertThat(
                        service.ordeal(
                                1,
                                "explore set --system DIR/ordeal.yaml --results DIR/results --seed 1 --tries 2 --shrink 0s"))
                .containsPattern("VIOLATED: .*lost");

        Scenario plan = Plans.read(directory.resolve("results/latest/plan.json"));
        Strike failover = plan.strikes().getFirst();
        Primary primary = Objects.requireNonNull(failover.primary());
        assertThat(primary.nodes()).containsExactlyInAnyOrder("a", "b");
        assertThat(primary.callers()).containsExactly("proxy");

        Path swapped = directory.resolve("swapped.json");
        Plans.write(plan.withStrikes(List.of(NodeNames.swapped(failover, "a", "b"))), swapped);
        for (Path file :
                List.of(directory.resolve("results/latest/plan.json").toRealPath(), swapped)) {
            assertThat(service.ordeal(1, "replay " + file + " --results DIR/results"))
                    .containsPattern("VIOLATED: .*lost");
        }
    }
}
