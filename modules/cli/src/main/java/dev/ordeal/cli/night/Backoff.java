package dev.ordeal.cli.night;

import dev.ordeal.workloads.execute.Cancellation;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The growing pauses between the attempts at something that the environment has made fail.
final class Backoff {
    static final Duration FIRST = Duration.ofSeconds(5);
    private static final Duration LONGEST = Duration.ofMinutes(5);

    private Duration next = FIRST;

    /// Returns the next pause. Near the end it is shorter, so that several attempts still fit.
    Duration nextPause(Duration timeLeft) {
        Duration pause = min(next, timeLeft.dividedBy(4));
        next = min(next.multipliedBy(2), LONGEST);
        return pause.compareTo(FIRST) < 0 ? FIRST : pause;
    }

    /// Begins with the first pause again, because an attempt has got further.
    void reset() {
        next = FIRST;
    }

    private static Duration min(Duration one, Duration other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    /// Waits for this time, or until the cancellation.
    static void await(Duration pause, Cancellation cancellation) throws InterruptedException {
        CountDownLatch cancelled = new CountDownLatch(1);
        Cancellation.Registration wake = cancellation.onCancel(cancelled::countDown);
        try (wake) {
            var _ = cancelled.await(pause.toNanos(), TimeUnit.NANOSECONDS);
        }
    }
}
