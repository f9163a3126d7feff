package dev.ordeal.workloads.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.plan.RunFootprint;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.TestSpec;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RunLimitTest {
    private static final long GIB = 1L << 30;

    private static Optional<String> findRefusal(RunLimit limit, Duration time, double rate) {
        TestSpec spec = new TestSpec("mutant-store", ClusterKind.SIM).time(time).rate(rate);
        return limit.findRefusal(
                new RunFootprint(
                        spec.spec(), "", /* hasFixedKeys= */ false, /* hasLongValues= */ false),
                RunLimit.Origin.COMMAND_LINE);
    }

    @Test
    void twelveMinutesAtTenThousandASecondFitIntoTwoGibibytes() {
        assertThat(
                        findRefusal(
                                new RunLimit(2 * GIB * 8 / 9, 10 * GIB),
                                Duration.ofMinutes(12),
                                10_000))
                .isEmpty();
    }

    @Test
    void theAdvisedTimeIsTheLongestThatFits() {
        RunLimit limit = new RunLimit(2 * GIB, 100 * GIB);

        assertThat(findRefusal(limit, Duration.ofHours(1), 5_000).orElseThrow())
                .contains("heap", "--time 28m", "-Xmx5g");
        assertThat(findRefusal(limit, Duration.ofMinutes(28), 5_000)).isEmpty();
        assertThat(findRefusal(limit, Duration.ofMinutes(29), 5_000)).isPresent();
    }

    @Test
    void aSmallDiskIsNamed() {
        assertThat(
                        findRefusal(new RunLimit(8 * GIB, GIB), Duration.ofHours(1), 5_000)
                                .orElseThrow())
                .contains("disk space", "--results")
                .doesNotContain("heap");
    }

    @Test
    void aShortRunIsNeverRefused() {
        assertThat(findRefusal(new RunLimit(1, 1), Duration.ofSeconds(30), 150)).isEmpty();
    }
}
