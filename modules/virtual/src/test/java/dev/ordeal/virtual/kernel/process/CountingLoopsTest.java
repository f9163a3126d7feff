package dev.ordeal.virtual.kernel.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class CountingLoopsTest {
    private final CountingLoops loops = new CountingLoops();

    private boolean isWaiting(int place, int second, int residentBytes) {
        return loops.isWaiting(new byte[] {(byte) place}, second * 1_000_000_000L, residentBytes);
    }

    @Test
    void aThreadWaitsIfItStaysInOneLoopForSeconds() {
        assertThat(isWaiting(1, 1, 100)).isFalse();
        assertThat(isWaiting(1, 2, 100)).isFalse();
        assertThat(isWaiting(1, 6, 100)).isTrue();
    }

    @Test
    void aLongStepWithSeveralLoopsIsWork() {
        assertThat(isWaiting(1, 1, 100)).isFalse();
        assertThat(isWaiting(2, 6, 100)).isFalse();
        assertThat(isWaiting(3, 11, 100)).isFalse();
    }

    @Test
    void aLoopThatTouchesNewMemoryIsWork() {
        assertThat(isWaiting(1, 1, 100)).isFalse();
        assertThat(isWaiting(1, 6, 200)).isFalse();
        assertThat(isWaiting(1, 11, 300)).isFalse();
    }
}
