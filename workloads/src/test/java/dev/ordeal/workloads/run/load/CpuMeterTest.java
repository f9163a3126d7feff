package dev.ordeal.workloads.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.run.control.CpuWait;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class CpuMeterTest {
    private static final long MILLI = 1_000_000L;

    private final VirtualTime time = new VirtualTime();
    private CpuWait total = CpuWait.UNKNOWN;
    private boolean isNodeStarting;
    private final CpuMeter meter = new CpuMeter(time, () -> total, () -> isNodeStarting);

    CpuMeterTest() {
        meter.measureUntil(new CompletableFuture<>());
    }

    /// Lets seconds pass in which the runner works for 3 % of the time, and waits for this share of it.
    private void pass(int seconds, int waitingPercent) {
        for (int tenth = 0; tenth < 10 * seconds; tenth++) {
            total = total.plus(new CpuWait(3 * MILLI, waitingPercent * MILLI));
            CompletableFuture<Void> later = new CompletableFuture<>();
            var _ = time.after(100 * MILLI, () -> later.complete(null));
            time.runUntil(later);
        }
    }

    @Test
    void waitsDuringTheLoadAreAnOverload() {
        pass(10, 30);

        assertThat(meter.isShortOfCpu()).isTrue();
        assertThat(meter.findOverload(100)).isPresent();
    }

    @Test
    void waitsWhileANodeStartsAreNoOverload() {
        pass(5, 1);
        isNodeStarting = true;
        pass(10, 60);

        assertThat(meter.isShortOfCpu()).isFalse();
        assertThat(meter.findOverload(100)).isEmpty();
    }

    @Test
    void theCpusAreShortBeforeTheyAreOverloaded() {
        pass(10, 5);

        assertThat(meter.isShortOfCpu()).isTrue();
        assertThat(meter.findOverload(100)).isEmpty();
    }
}
