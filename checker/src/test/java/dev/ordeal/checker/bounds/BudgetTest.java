package dev.ordeal.checker.bounds;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BudgetTest {
    /// The clock of a machine on which this thread rarely runs.
    @Test
    void waitingForTheProcessorIsNoWork() {
        AtomicLong seconds = new AtomicLong();
        Budget busy = budget(seconds, true);
        Budget idle = budget(seconds, false);
        seconds.set(2);
        assertThat(busy.isTimeUp()).isFalse();
        seconds.set(100);
        assertThat(busy.isTimeUp()).isFalse();
        assertThat(idle.isTimeUp()).isTrue();
        seconds.set(300);
        assertThat(busy.isTimeUp()).isTrue();
    }

    private static Budget budget(AtomicLong seconds, boolean countsWork) {
        return new Budget(
                Duration.ofSeconds(60),
                1,
                Long.MAX_VALUE,
                () -> Duration.ofSeconds(seconds.get()).toNanos(),
                countsWork);
    }
}
