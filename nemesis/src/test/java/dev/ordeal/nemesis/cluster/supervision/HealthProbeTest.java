package dev.ordeal.nemesis.cluster.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.system.HealthCheck;
import dev.ordeal.nemesis.system.Shell;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealthProbeTest {
    private static final long SECOND = 1_000_000_000;

    private final List<Long> checkedAt = new ArrayList<>();
    private long second;

    /// Every 10 s with 2 retries, and every 2 s in a start period of 5 s.
    private final HealthProbe probe =
            new HealthProbe(
                    new HealthCheck.Timing(10 * SECOND, SECOND, 5 * SECOND, 2 * SECOND, 2),
                    () -> {
                        checkedAt.add(second);
                        return new Shell.Exit(1, "", "refused\n");
                    },
                    () -> second * SECOND);

    private void askUntilUnhealthy(boolean early) {
        for (; !probe.hasUsedUpRetries() && second < 100; second++) {
            assertThat(probe.whyNotHealthy(early)).isPresent();
        }
    }

    @Test
    void failuresInTheStartPeriodDoNotCount() {
        askUntilUnhealthy(false);

        assertThat(checkedAt).containsExactly(2L, 4L, 6L, 16L);
        assertThat(probe.whyNotHealthy(false))
                .contains("its health check ended with exit code 1: refused");
    }

    @Test
    void earlyChecksUseUpNoRetries() {
        askUntilUnhealthy(true);

        assertThat(checkedAt).containsExactly(0L, 1L, 2L, 4L, 6L, 12L, 16L);
    }
}
