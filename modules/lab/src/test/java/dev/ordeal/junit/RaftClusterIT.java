package dev.ordeal.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.testcontainers.junit.jupiter.Testcontainers;

/// The manual's chaos test with Testcontainers. `.ci/run` provides Docker, and counts a skipped test as a failure.
@Testcontainers(disabledWithoutDocker = true)
final class RaftClusterIT {
    @OrdealTest(seeds = 1)
    void survivesPartitionsCrashesAndClockPauses(Ordeal ordeal) {
        new RaftCluster(3)
                .testedBy(ordeal)
                .faults("partition:leader,kill:one,pause:one,clock:freeze")
                .time(Duration.ofSeconds(20))
                .rate(20)
                .run();

        assertThat(ordeal.folder().resolve("latest/report.html"))
                .content()
                .contains("every check holds: linearizable register, commit");
    }
}
