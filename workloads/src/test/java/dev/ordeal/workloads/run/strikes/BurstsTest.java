package dev.ordeal.workloads.run.strikes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.run.clients.RecoveryWait;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/// All times are in milliseconds, and each strike lasts 100.
final class BurstsTest {
    private static final long MILLI = 1_000_000L;

    private static Strike at(long millis) {
        return new Strike(0, millis * MILLI, 100 * MILLI, Faults.named("kill:one"), 0);
    }

    /// When the strikes begin on a cluster that answers nothing before this time, and steadily from then on.
    private static List<Long> beginnings(long silentUntil, Strike... strikes) {
        return beginnings(RecoveryWait::brief, silentUntil, strikes);
    }

    private static List<Long> beginnings(
            Function<LongSupplier, RecoveryWait> wait, long silentUntil, Strike... strikes) {
        VirtualTime time = new VirtualTime();
        LoadTime load = new LoadTime(time, new CompletableFuture<>());
        List<Long> beginnings = new ArrayList<>();
        Bursts bursts =
                new Bursts(
                        load,
                        wait.apply(() -> Math.max(0, time.nanos() / MILLI - silentUntil + 1)),
                        (burst, origin) -> {
                            burst.forEach(
                                    strike -> beginnings.add((origin + strike.atNanos()) / MILLI));
                            return load.waitUntil(origin + burst.getLast().endNanos());
                        });
        time.runUntil(bursts.run(List.of(strikes), 0));
        return beginnings;
    }

    @Test
    void strikesAreOnTimeIfTheClusterAnswers() {
        assertThat(beginnings(0, at(0), at(1_000), at(2_000))).containsExactly(0L, 1_000L, 2_000L);
    }

    @Test
    void aBurstWaitsForAnAnswerAsAWholeAndLaterOnesCatchUp() {
        assertThat(beginnings(1_500, at(0), at(1_000), at(1_050), at(5_000)))
                .containsExactly(0L, 2_000L, 2_050L, 5_000L);
    }

    @Test
    void aLongGapAllowsALongerWaitAndRest() {
        assertThat(beginnings(7_000, at(0), at(8_100))).containsExactly(0L, 9_000L);
    }

    @Test
    void aClusterThatStaysDownIsStillStruck() {
        assertThat(beginnings(60_000, at(0), at(1_000))).containsExactly(0L, 2_600L);
    }

    @Test
    void aSlowFailoverIsAwaitedAndFollowedByARest() {
        assertThat(beginnings(RecoveryWait::forFailover, 0, at(0), at(1_000)))
                .containsExactly(0L, 1_000L);
        assertThat(beginnings(RecoveryWait::forFailover, 4_100, at(0), at(1_000)))
                .containsExactly(0L, 8_600L);
        assertThat(beginnings(RecoveryWait::forFailover, 30_000, at(0), at(1_000)))
                .containsExactly(0L, 40_500L);
    }

    @Test
    void aClusterThatStaysDownGetsTheLongWaitOnlyOnce() {
        assertThat(beginnings(RecoveryWait::forFailover, 600_000, at(0), at(1_000), at(2_000)))
                .containsExactly(0L, 40_600L, 43_200L);
    }

    @Test
    void theLoadIsThinnedDuringASlowRecoveryAndMakesUpForIt() {
        VirtualTime time = new VirtualTime();
        LoadTime load = new LoadTime(time, new CompletableFuture<>());
        RecoveryWait wait = RecoveryWait.forFailover(() -> time.nanos() / (5_000 * MILLI));
        CompletableFuture<Void> recovered = wait.await(load, 0);
        assertThat(wait.needsMoreLoad(0)).isFalse();

        time.runUntil(load.waitFor(3_000 * MILLI));
        assertThat(List.of(3_000, 3_100, 3_200))
                .map(at -> wait.admitsOperation(at * MILLI))
                .containsExactly(true, false, true);

        time.runUntil(recovered);
        assertThat(List.of(10_000, 10_001)).allMatch(at -> wait.admitsOperation(at * MILLI));
        assertThat(wait.needsMoreLoad(9_900 * MILLI)).isTrue();
        assertThat(wait.needsMoreLoad(10_000 * MILLI)).isFalse();
    }

    @Test
    void strikesThatArePlannedInQuickSuccessionDoNotWait() {
        assertThat(beginnings(60_000, at(0), at(800))).containsExactly(0L, 800L);
    }

    @Test
    void strikesThatRepeatARunDoNotWait() {
        Course course = Course.of(new Injection.Killed(NodeId.first(1)));
        assertThat(beginnings(60_000, at(0), at(0).resolved(1_000 * MILLI, course)))
                .containsExactly(0L, 1_000L);
    }
}
