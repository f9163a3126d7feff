package dev.ordeal.nemesis.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeadlineTest {
    private static final long MILLI = 1_000_000;

    private final AtomicLong nanos = new AtomicLong();
    private final Deadline deadline = new Deadline(Duration.ofSeconds(2), nanos::get);

    @Test
    void aWaitEndsAtItsLimit() throws InterruptedException {
        assertThat(deadline.await((time, unit) -> nanos.addAndGet(unit.toNanos(time)) < 0))
                .isFalse();
        assertThat(nanos).hasValue(2_000 * MILLI);
    }

    @Test
    void aSuspensionDoesNotUseUpTheLimit() {
        nanos.addAndGet(60_000 * MILLI);

        assertThat(deadline.isOver()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({", 60", "12, 12", "0, 60", "soon, 60"})
    void theLimitCanBeSetInSeconds(@Nullable String variable, long seconds) {
        assertThat(Deadline.readLimit(variable)).hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource({"300, 0, false", "4000, 0, false", "35000, 100, true", "9000, 8000, false"})
    void waitingForACpuIsNoSuspension(long gapMillis, long cpuWaitMillis, boolean isSuspension) {
        assertThat(
                        SuspensionWatch.findSuspension(0, gapMillis * MILLI, cpuWaitMillis * MILLI)
                                .isPresent())
                .isEqualTo(isSuspension);
    }
}
