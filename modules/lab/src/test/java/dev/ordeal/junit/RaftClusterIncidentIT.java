package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.testcontainers.containers.GenericContainer;

@Tag("docker")
final class RaftClusterIncidentIT {
    static final class Users {
        @OrdealTest(seeds = 1)
        void losesAContainer(Ordeal ordeal) {
            List<GenericContainer<?>> containers = new CopyOnWriteArrayList<>();
            Thread.startVirtualThread(() -> {
                // The link appears when the load begins.
                while (!Files.exists(ordeal.folder().resolve("latest"))) {
                    LockSupport.parkNanos(100_000_000);
                }
                GenericContainer<?> node = containers.getFirst();
                node.getDockerClient()
                        .removeContainerCmd(node.getContainerId())
                        .withForce(true)
                        .exec();
            });

            new RaftCluster(3)
                    .withEachContainer(containers::add)
                    .testedBy(ordeal)
                    .faults("partition")
                    .time(Duration.ofMinutes(2))
                    .rate(20)
                    .run();
        }
    }

    @Test
    void aContainerThatSomeoneElseRemovesMakesTheTestUndecided(@TempDir Path folder) {
        TestExecutionResult result =
                EngineTestKit.engine("junit-jupiter")
                        .configurationParameter("ordeal.folder", folder.toString())
                        .selectors(selectClass(Users.class))
                        .execute()
                        .testEvents()
                        .finished()
                        .list()
                        .getFirst()
                        .getRequiredPayload(TestExecutionResult.class);

        assertThat(result.getThrowable().orElseThrow())
                .hasMessageContaining("UNDECIDED")
                .hasMessageContaining("from outside");
    }
}
