package com.example;

import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import java.nio.file.Path;
import java.time.Duration;

class StoreOrdealTest {
    @OrdealTest(seeds = 1)
    void readsAreNeverStale(Ordeal ordeal) {
        ordeal.system(Path.of(System.getProperty("store", "ordeal.yaml")))
                .workload("register")
                .faults("partition")
                .time(Duration.ofSeconds(8))
                .run();
    }
}
