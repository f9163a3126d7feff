package com.example;

import dev.ordeal.junit.Ordeal;
import dev.ordeal.junit.OrdealTest;
import java.time.Duration;

class StoreTest {
    @OrdealTest(seeds = 1)
    void nothingIsForgotten(Ordeal ordeal) {
        ordeal.system(new StoreSystem()).faults("kill:all").time(Duration.ofSeconds(10)).run();
    }
}
