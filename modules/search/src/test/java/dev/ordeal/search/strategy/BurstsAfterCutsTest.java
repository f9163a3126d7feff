package dev.ordeal.search.strategy;

import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Rng;
import dev.ordeal.search.Specs;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BurstsAfterCutsTest {
    private static final RunSpec SPEC =
            Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(10));
    private static final List<Arrival> LOAD = RunPlan.of(SPEC).arrivals();

    /// Moves the load for one strike at 4 s. An election takes a second.
    private static List<Arrival> moveFor(String fault) {
        Window window =
                new Window(
                        SPEC,
                        0,
                        10 * SECOND,
                        SECOND,
                        Timing.CALM,
                        null,
                        new EventCatalog(),
                        Rng.of(1, 0));
        Strike strike = new Strike(1, 4 * SECOND, 2 * SECOND, Faults.named(fault), 0);
        return Bursts.afterCuts(List.of(strike), LOAD, window);
    }

    @Test
    void mostOperationsFollowTheCutAndNoneIsInFlightAtIt() {
        List<Arrival> moved = moveFor("partition:halves");

        assertThat(moved).hasSameSizeAs(LOAD).map(Arrival::atNanos).isSorted();
        assertThat(moved)
                .noneMatch(arrival -> Math.abs(arrival.atNanos() - 4 * SECOND) < 50 * MILLI);
        assertThat(moved)
                .filteredOn(arrival ->
                        arrival.atNanos() > 4 * SECOND && arrival.atNanos() <= 4_500 * MILLI)
                .hasSizeBetween(LOAD.size() / 2, LOAD.size() * 3 / 4);
    }

    @Test
    void withoutACutTheLoadStaysAsItIs() {
        assertThat(moveFor("kill:one")).isNotEmpty().isEqualTo(LOAD);
    }
}
