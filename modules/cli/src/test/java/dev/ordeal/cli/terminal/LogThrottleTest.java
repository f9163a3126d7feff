package dev.ordeal.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LogThrottleTest {
    private static final long SECOND = 1_000_000_000L;

    private final LogThrottle throttle = new LogThrottle(0);

    /// Offers a line in each second, and returns the seconds in which one is printed.
    private List<Integer> offer(int seconds, IntFunction<String> line) {
        return IntStream.rangeClosed(1, seconds)
                .filter(second -> throttle.admits(line.apply(second), second * SECOND))
                .boxed()
                .toList();
    }

    @Test
    void aWaitOfFiveMinutesTakesFourLines() {
        assertThat(offer(300, at -> "waiting for n1 (at most %s s more)  ok %<s".formatted(at)))
                .containsExactly(10, 30, 70, 150);
    }

    @Test
    void aNewWaitIsPrintedSoon() {
        assertThat(offer(120, at -> at < 100 ? at + " s left" : "waiting for a failover"))
                .contains(100);
    }

    @Test
    void waitsThatAlternateAreNotRepeatedEither() {
        assertThat(offer(300, at -> at % 20 < 10 ? "waiting for a failover" : "waiting for n2"))
                .hasSizeLessThanOrEqualTo(10);
    }

    @Test
    void anErrorIsPrintedOnce() {
        assertThat(throttle.admitError("every read has failed for 4 s: no key k1")).isPresent();
        assertThat(throttle.admitError("every write has failed for 9 s: no key k2")).isEmpty();
        assertThat(throttle.admitError("every write has failed for 9 s: disk full")).isPresent();
    }
}
