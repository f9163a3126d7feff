package dev.ordeal.virtual.world;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ProgramTimersTest {
    @Test
    void roundLengthsAreTimersAndOthersAreOnlyCounted() {
        ProgramTimers timers = new ProgramTimers();
        timers.set("api", 29_999_000_000L).fire();
        timers.set("api", 30_000_000_000L);
        timers.set("api", 17_384_000_000L);
        timers.set("api", 10_000_000).fire();
        timers.set("api", Long.MAX_VALUE - 1);
        assertThat(timers.counts())
                .containsExactly(
                        new ProgramTimers.Count("api", 30_000_000_000L, 2, 1),
                        new ProgramTimers.Count("api", 0, 3, 1));
    }
}
