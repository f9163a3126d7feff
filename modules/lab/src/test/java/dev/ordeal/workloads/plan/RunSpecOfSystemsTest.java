package dev.ordeal.workloads.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.workload.Append;
import dev.ordeal.workloads.workload.Register;
import dev.ordeal.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests what specifications take from their systems: our service, etcd, and one that a file describes.
final class RunSpecOfSystemsTest {
    private static RunSpec spec(
            int nodes, int clients, double rate, int keys, Duration time, String faults) {
        return new RunSpec(
                new SystemSpec(RunSpec.DEFAULT_SYSTEM, ClusterKind.PROCESS, nodes),
                new LoadSpec(new Register(), time, clients, rate, keys, Duration.ofSeconds(1)),
                Faults.parse(faults),
                /* seed= */ 1);
    }

    @Test
    void titleNamesTheWorkloadAndTheKindsOfFault() {
        Duration time = Duration.ofSeconds(30);
        assertThat(spec(5, 10, 100, 10, time, "partition,kill:all,pause").title())
                .isEqualTo("register-partition+kill+pause");
        assertThat(spec(5, 10, 100, 10, time, "none").title()).isEqualTo("register-no-faults");
    }

    /// Even if it is in a folder of that name.
    @Test
    void titleNamesADescribedSystemByItsName() throws IOException {
        Path folder = Files.createDirectories(Path.of("target", "described"));
        Path file =
                Files.writeString(
                        folder.resolve("ordeal.yaml"),
                        """
                        name: target
                        ports: {client: 8000}
                        start: [sleep, "1"]
                        client: [cat]
                        claims: {register: linearizable}
                        """);
        assertThat(of(new Register(), file.toString(), ClusterKind.PROCESS).title())
                .isEqualTo("target-register-no-faults");
        assertThat(of(new Register(), "etcd:serializable-reads", ClusterKind.PROCESS).title())
                .isEqualTo("etcd-serializable-reads-register-no-faults");
    }

    private static RunSpec of(Workload workload, String system, ClusterKind cluster) {
        return new RunSpec(
                new SystemSpec(system, cluster, 3),
                new LoadSpec(workload, Duration.ofSeconds(30), 6, 10, 10, Duration.ofSeconds(1)),
                List.of(),
                /* seed= */ 1);
    }

    /// A check that cannot apply must be absent, not undecided.
    @Test
    void systemWithoutNodeStreamsHasNoChecksOfThem() {
        assertThat(of(new Register(), "etcd", ClusterKind.PROCESS).checks())
                .containsExactly(
                        "linearizable register",
                        "progress",
                        "removed nodes",
                        "member changes",
                        "nodes");
        assertThat(of(new Register(), RunSpec.DEFAULT_SYSTEM, ClusterKind.PROCESS).checks())
                .contains("commit", "election");
    }

    @Test
    void rejectsWorkloadsThatTheSystemDoesNotSupport() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(new Append(), "etcd", ClusterKind.DOCKER))
                .withMessageStartingWith("etcd cannot run append: it supports ")
                .withMessageContaining("queue, register, ");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(new Register(), "etcd", ClusterKind.SIM))
                .withMessage(
                        "etcd is not written for --cluster sim: use --cluster simulation, which runs unmodified programs");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> of(new Register(), "ectd", ClusterKind.PROCESS))
                .withMessage(
                        "there is no system \"ectd\"; choose from "
                                + String.join(", ", Systems.names()));
    }
}
