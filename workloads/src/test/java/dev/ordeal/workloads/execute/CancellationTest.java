package dev.ordeal.workloads.execute;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class CancellationTest {
    private final Cancellation search = new Cancellation();

    @Test
    void cancellingSomeTriesLeavesTheSearchRunning() throws InterruptedException {
        Cancellation tries = search.child();
        CountDownLatch cancelled = new CountDownLatch(1);
        tries.onCancel(cancelled::countDown);

        tries.cancelAfter(Duration.ZERO);
        cancelled.await();

        assertThat(tries.isCancelled()).isTrue();
        assertThat(search.isCancelled()).isFalse();
        assertThat(search.child().isCancelled()).isFalse();
    }

    @Test
    void cancellingTheSearchEndsRunningAndLaterTries() {
        Cancellation tries = search.child();

        search.cancel();

        assertThat(tries.isCancelled()).isTrue();
        assertThat(search.child().isCancelled()).isTrue();
    }
}
