package dev.ordeal.search.triage;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Primary;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Specs;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class EndingsTest {
    @Test
    void theLastRoundWithStrikesMovesToTheBeginningWithItsSpeeds() {
        RunSpec spec = Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(9));
        Scenario oneRound =
                Scenario.of(spec, Simulation.calm(spec))
                        .withTiming(Timing.CALM)
                        .withStrikes(List.of(pause(1, SECOND), pause(2, 5 * SECOND)));
        Scenario plan =
                oneRound.withTiming(
                        Timing.CALM.withLaterRounds(
                                List.of(
                                        new Timing.Round(3 * SECOND, 10, 20),
                                        new Timing.Round(8 * SECOND, 30, 40))));

        Scenario ending = Endings.ofLastRound(plan).getFirst();

        assertThat(ending.plan().strikes()).containsExactly(pause(2, 2 * SECOND));
        assertThat(ending.spec().time()).hasSeconds(6);
        assertThat(ending.timing())
                .isEqualTo(
                        Timing.CALM
                                .withSpeeds(10, 20)
                                .withLaterRounds(List.of(new Timing.Round(5 * SECOND, 30, 40))));
        assertThat(Endings.ofLastRound(oneRound)).isEmpty();
    }

    @Test
    void aMovedStrikeKeepsItsRole() {
        Primary role = new Primary("n1", List.of("n1", "n2"), List.of("n3"), List.of("write"));
        RunSpec spec = Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(9));
        List<Strike> strikes = List.of(pause(1, 5 * SECOND).following(role));
        Scenario plan = Scenario.of(spec, Simulation.calm(spec)).withStrikes(strikes);

        assertThat(Endings.from(3 * SECOND, plan, strikes).strikes())
                .containsExactly(pause(1, 2 * SECOND).following(role));
    }

    private static Strike pause(int id, long atNanos) {
        return new Strike(id, atNanos, SECOND, Faults.named("pause one"), 1);
    }
}
