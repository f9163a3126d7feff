package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A real search with nothing but the serial check, and the retests of its finding.
final class SerialFindingIT {
    private static final String RETEST = "retest DIR/race.json --results DIR/results";

    @TempDir private Path directory;

    private DescribedService lists(String bug) throws IOException {
        DescribedService service = new DescribedService(directory);
        service.write(
                "lists.py",
                """
                name: lists
                services:
                  store: {start: [python3, -S, lists.py, store, "{data}", no-sync], ports: [7000]}
                  web: {start: [python3, -S, lists.py, web, "{data}", %s], ports: {client: 8000}, after: [store]}
                serial: true
                settle: 100ms
                operations:
                  add: {http: "POST /{key}", body: ["{value}"]}
                  list: {http: "GET /{key}", at: end}
                """
                        .formatted(bug));
        return service;
    }

    @Test
    void aLostUpdateIsFoundAndItsFixPassesTheRetest() throws IOException {
        DescribedService faulty = lists("race");
        assertThat(
                        faulty.ordeal(
                                1,
                                "explore operations --system DIR/ordeal.yaml --faults hold --seed 1 --tries 3 --results DIR/results"))
                .containsPattern(
                        "VIOLATED.*lost update: in add . add.*list has 1 entry. One at a time, it has 2");
        faulty.ordeal(0, "keep DIR/results/latest DIR/race.json");
        assertThat(directory.resolve("race.json")).content().contains("\"exposure\"", "CHANGED");
        Path finding = directory.resolve("results/latest").toRealPath();

        assertThat(lists("none").ordeal(0, RETEST))
                .contains(
                        "not found again in 2 tries",
                        "with the pair disturbed at each of today's calls");
        assertThat(directory.resolve("results/latest").toRealPath()).isEqualTo(finding);
        assertThat(lists("race").ordeal(1, RETEST)).contains("still there, in the replay");
    }
}
