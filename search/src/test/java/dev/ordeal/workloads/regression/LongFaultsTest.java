package dev.ordeal.workloads.regression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.virtual.world.ProgramTimers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class LongFaultsTest {
    private static final long SECOND = 1_000_000_000L;

    private static LongFaults forTimers(long... seconds) {
        return LongFaults.of(
                LongStream.of(seconds)
                        .mapToObj(length -> new ProgramTimers.Count("web", length * SECOND, 1, 0))
                        .toList(),
                125 * SECOND,
                1_000 * SECOND);
    }

    @Test
    void theLongestFaultOutlastsEveryTimerThatIsAffordable() {
        LongFaults faults = forTimers(1, 29, 30, 600, 3_600, 86_400);
        assertThat(faults.lengthsNanos())
                .map(nanos -> nanos / SECOND)
                .containsExactly(660L, 33L, 1L);
        assertThat(faults.limitInWords()).contains("no fault outlasted the timer of", "in web");
    }

    @Test
    void aShortTimerIsOutlastedThreeTimesAndALeaseWithoutAnyTimer() {
        assertThat(forTimers(60).lengthsNanos().getFirst()).isGreaterThan(180 * SECOND);
        assertThat(forTimers().lengthsNanos()).containsExactly(125 * SECOND);
        assertThat(forTimers(60).limitInWords()).isEmpty();
    }
}
