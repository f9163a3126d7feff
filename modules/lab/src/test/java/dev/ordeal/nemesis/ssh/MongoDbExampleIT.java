package dev.ordeal.nemesis.ssh;

import static dev.ordeal.testing.Installed.assumePrograms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.NewJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the example with a discovering driver, unchanged, on each cluster whose nodes have addresses of their own.
@Tag("docker")
@Tag("root")
final class MongoDbExampleIT {
    private static final Path EXAMPLE =
            Path.of(System.getProperty("ordeal.home"), "examples/mongodb");

    @TempDir Path project;

    @ParameterizedTest
    @ValueSource(strings = {"virtual", "netns", "docker"})
    void onThisMachine(String cluster) throws Exception {
        requireBothVerdicts("--cluster " + cluster, Map.of());
    }

    @Test
    void onHosts(@TempDir Path folder) throws Exception {
        try (ThreeHosts hosts = new ThreeHosts(folder)) {
            requireBothVerdicts(
                    "--cluster ssh --hosts " + ThreeHosts.ALL,
                    Map.of("ORDEAL_SSH", hosts.sshCommand()));
            hosts.awaitUntouched();
        }
    }

    private void requireBothVerdicts(String cluster, Map<String, String> variables)
            throws Exception {
        assumePrograms("mongod", "python3");
        Files.copy(EXAMPLE.resolve("client.py"), project.resolve("client.py"));
        String description = Files.readString(EXAMPLE.resolve("ordeal.yaml"));

        assertThat(run(description, cluster, variables))
                .containsPattern("VALID: .*not tested whether .*got their answers from other nodes")
                .doesNotContain("✓ a deposed leader")
                .endsWith("exit code 0");
        // The loss of a write that was rolled back is only proven if its key is not written again.
        assertThat(run(description.replace("[majority, \"1\"]", "[\"1\"]"), cluster, variables))
                .containsPattern("VIOLATED: (lost |.* may be lost)")
                .endsWith("exit code 1");
    }

    private String run(String description, String cluster, Map<String, String> variables)
            throws IOException, InterruptedException {
        Files.writeString(project.resolve("ordeal.yaml"), description);
        String arguments =
                "run register --system ordeal.yaml --faults partition:leader --time 20s --rate 30 --seed 1 "
                        + cluster;
        return NewJvm.outputOf(NewJvm.start(project, variables, List.of(arguments.split(" "))));
    }
}
