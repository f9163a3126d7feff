package dev.ordeal.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A correct store that has data from before the run.
@Tag("landing")
final class OldDataIT {
    private static final String RUN =
            "run register --system DIR/ordeal.yaml --results DIR/results --seed 1 --time 2s --rate 30 --keys 3 --timeout 10s";
    private static final String NEW_KEYS = "so the run uses new keys";
    private static final String CLIENTS =
            """
            ports: {client: 8000}
            claims: {register: linearizable}
            lacks: [cas]
            operations:
              create: {http: "POST /{key}", at: start}
              read: {http: "GET /{key}", result: /value, absent: [404]}
              write: {http: "PUT /{key}/{value}/{client}/{request_number}"}
            """;

    @TempDir private Path directory;

    @Test
    void attachedNodesAreValidInASecondRunAndInAReplay() throws Exception {
        DescribedService store = new DescribedService(directory);
        store.write("rows.py", "");
        Process server =
                new ProcessBuilder("python3", "-S", "rows.py", "0")
                        .directory(directory.toFile())
                        .start();
        try {
            Files.writeString(
                    directory.resolve("ordeal.yaml"),
                    CLIENTS
                            + "attach: {nodes: {n1: {client: \"127.0.0.1:%s\"}}}"
                                    .formatted(server.inputReader().readLine()));

            assertThat(store.ordeal(0, RUN)).doesNotContain(NEW_KEYS);
            assertThat(store.ordeal(0, RUN + " --fixed-keys")).contains(NEW_KEYS);
            assertThat(store.ordeal(0, "replay DIR/results/latest --results DIR/results"))
                    .contains(NEW_KEYS);
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @Test
    void aSimulatedNodeMayStartWithData() throws IOException {
        DescribedService store = new DescribedService(directory);
        store.write(
                "rows.py", CLIENTS + "nodes: 1\nstart: [python3, -S, rows.py, \"8000\", old]\n");

        assertThat(store.ordeal(0, RUN + " --cluster virtual")).contains(NEW_KEYS);
    }
}
