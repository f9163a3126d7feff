package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.checker.Finding;
import dev.ordeal.checker.history.Result;
import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/// The uses of [RaftCluster] that [RaftClusterIT] leaves out.
@Tag("docker")
final class RaftContainersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void aStartedClusterServesAtOnceAndLeavesNoContainers() throws Exception {
        List<String> ids;
        try (RaftCluster cluster =
                new RaftCluster(2).withEachContainer(node -> node.withEnv("TEAM", "blue"))) {
            cluster.start();
            try (Client first = cluster.client(0);
                    Client second = cluster.client(1)) {
                assertThat(first.invoke(Operation.write("x", "1"), TIMEOUT))
                        .isInstanceOf(Completion.Ok.class);
                assertThat(second.invoke(Operation.read("x"), TIMEOUT))
                        .isInstanceOfSatisfying(
                                Completion.Ok.class,
                                read -> assertThat(read.seen()).isEqualTo(new Result.Value("1")));
            }
            GenericContainer<?> node = cluster.containers().getFirst();
            assertThat(node.getMappedPort(8080)).isEqualTo(cluster.addresses().getFirst().port());
            assertThat(node.execInContainer("printenv", "TEAM").getStdout()).isEqualTo("blue\n");
            assertThat(node.getContainerInfo().getConfig().getLabels())
                    .containsKeys("org.testcontainers.sessionId", "dev.ordeal.run");
            ids = cluster.containers().stream().map(GenericContainer::getContainerId).toList();
        }
        assertThat(
                        DockerClientFactory.lazyClient()
                                .listContainersCmd()
                                .withShowAll(true)
                                .withIdFilter(ids)
                                .exec())
                .isEmpty();
    }

    @Test
    void aPlantedBugIsFound(@TempDir Path folder, TestInfo info) {
        Ordeal ordeal = new Ordeal(1, folder, null, false);
        ordeal.instances.add(this);
        ordeal.invocation =
                new TestInvocation(
                        getClass(), info.getTestMethod().orElseThrow(), "test", null, null, false);
        SystemOrdeal test =
                new RaftCluster(3)
                        .withBug("follower-read")
                        .testedBy(ordeal)
                        .faults("partition:one")
                        .time(Duration.ofSeconds(15))
                        .clients(40)
                        .keys(2)
                        .rate(30);
        test.run();

        assertThat(
                        Objects.requireNonNull(ordeal.outcomes.getFirst().judged())
                                .judgement()
                                .violated())
                .extracting(Finding::check)
                .contains("linearizable register");
        // With this name, the command line can replay the plan.
        assertThat(folder.resolve("latest/plan.json"))
                .content()
                .contains("follower-read")
                .doesNotContain("test:");
    }

    @Test
    void mistakesAreNamedBeforeAContainerStarts() {
        assertThatThrownBy(() -> new RaftCluster(3).addresses())
                .hasMessageContaining("call start()");
        assertThatThrownBy(() -> new RaftCluster(0).start()).hasMessageContaining("1 to 9 nodes");
        assertThatThrownBy(() -> new RaftCluster(3).withBug("locl-read"))
                .hasMessageContaining("locl-read");
    }
}
