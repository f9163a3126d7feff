package dev.ordeal.search.guided;

import dev.ordeal.results.page.HtmlPage;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.workload.Register;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/// The small store in `explored/`.
public final class ExploredStore {
    private ExploredStore() {}

    /// Copies it into a directory, with further lines in its description, and returns that file.
    public static Path in(Path directory, String... lines) throws IOException {
        for (String name : List.of("store.py", "client.py", "ordeal.yaml")) {
            Files.writeString(
                    directory.resolve(name),
                    HtmlPage.resource(ExploredStore.class, "/explored/" + name));
        }
        return Files.write(
                directory.resolve("ordeal.yaml"), List.of(lines), StandardOpenOption.APPEND);
    }

    public static RunSpec spec(String system, int nodes) {
        return new RunSpec(
                new SystemSpec(system, RunSpec.ClusterKind.VIRTUAL, nodes),
                new LoadSpec(
                        new Register(), Duration.ofSeconds(1), 10, 40, 2, Duration.ofSeconds(1)),
                List.of(),
                /* seed= */ 1);
    }
}
