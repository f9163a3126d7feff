package dev.ordeal.search.regression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Specs;
import dev.ordeal.virtual.world.ProgramTimers;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.List;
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
    void aLengthenedStrikeKeepsItsRole() {
        Primary role = new Primary("n1", List.of("n1", "n2"), List.of("n3"), List.of("write"));
        RunSpec spec = Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(9));
        Strike strike = new Strike(1, SECOND, SECOND, Faults.named("pause one"), 1).following(role);
        Scenario plan = Scenario.of(spec, Simulation.calm(spec)).withStrikes(List.of(strike));

        assertThat(LongFaults.lengthened(plan, 1, 0, 30 * SECOND, /* isLate= */ false).strikes())
                .extracting(Strike::durationNanos, Strike::primary)
                .containsExactly(tuple(30 * SECOND, role));
    }

    @Test
    void aShortTimerIsOutlastedThreeTimesAndALeaseWithoutAnyTimer() {
        assertThat(forTimers(60).lengthsNanos().getFirst()).isGreaterThan(180 * SECOND);
        assertThat(forTimers().lengthsNanos()).containsExactly(125 * SECOND);
        assertThat(forTimers(60).limitInWords()).isEmpty();
    }
}
