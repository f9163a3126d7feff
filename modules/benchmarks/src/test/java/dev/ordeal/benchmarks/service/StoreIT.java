package dev.ordeal.benchmarks.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.benchmarks.service.ClosedLoop.Load;
import dev.ordeal.benchmarks.service.ClosedLoop.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests that both stores of the benchmark answer writes and reads through all of their nodes.
@Tag("nightly")
class StoreIT {
    private static final int NODES = 3;

    @TempDir Path directory;

    @Test
    void ownServiceAnswersTheLoad() throws Exception {
        try (Store store = OrdealStore.start(NODES, directory)) {
            assertThatItServes(store);
        }
    }

    @Test
    void etcdAnswersTheLoad() throws Exception {
        Optional<Path> etcd = EtcdStore.program();
        assumeTrue(
                etcd.isPresent(),
                "etcd is not installed, so its side of the benchmark is not tested");
        try (Store store = EtcdStore.start(etcd.orElseThrow(), NODES, directory)) {
            assertThatItServes(store);
        }
    }

    private static void assertThatItServes(Store store) throws InterruptedException {
        assertThat(store.connections()).hasSize(NODES);
        ClosedLoop.prepare(store);
        for (Operation operation : Operation.values()) {
            Load load = ClosedLoop.run(store, operation, 2 * NODES, Duration.ofSeconds(1));
            assertThat(load.latencies().getTotalCount()).isPositive();
            assertThat(load.failed()).isZero();
        }
    }
}
