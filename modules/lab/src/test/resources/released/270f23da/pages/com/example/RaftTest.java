package com.example;

import dev.ordeal.junit.*;
import java.time.Duration;

class RaftTest {
    @OrdealTest(seeds = 1)
    void survivesPartitionsCrashesAndClockPauses(Ordeal ordeal) {
        new RaftCluster(3).testedBy(ordeal)
                .faults("partition:leader,kill:one,pause:one,clock:freeze")
                .time(Duration.ofSeconds(20))
                .run();
    }
}
