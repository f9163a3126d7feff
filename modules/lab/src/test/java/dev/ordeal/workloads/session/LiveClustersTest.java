package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import org.junit.jupiter.api.Test;

/// Tests which kind of cluster `--cluster auto` selects.
final class LiveClustersTest {
    private static ClusterKind best(String system, String faults, boolean netns) {
        TestedSystem tested = Systems.named(system).orElseThrow();
        return LiveClusters.best(
                () -> Systems.named(system).orElseThrow(), Faults.parse(faults, tested), netns);
    }

    @Test
    void prefersNetworkNamespacesIfAvailable() {
        assertThat(best("zookeeper", "partition,kill", true)).isEqualTo(ClusterKind.NETNS);
        assertThat(best("zookeeper", "kill", false)).isEqualTo(ClusterKind.PROCESS);
    }

    @Test
    void prefersTheClusterThatInjectsMoreFaults() {
        // Redis connects to its replicas by itself, so no proxy can cut these links.
        assertThat(best("redis", "partition,kill", false)).isEqualTo(ClusterKind.DOCKER);
        assertThat(best("ordeal-raft", "partition,kill", false)).isEqualTo(ClusterKind.PROCESS);
    }
}
