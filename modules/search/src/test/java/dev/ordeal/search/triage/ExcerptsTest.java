package dev.ordeal.search.triage;

import static dev.ordeal.search.strategy.Window.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.search.Specs;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ExcerptsTest {
    private final RunSpec spec = Specs.ofRegisters("etcd", 3).withTime(Duration.ofSeconds(60));
    private final Scenario plan =
            Scenario.of(spec, Simulation.calm(spec))
                    .withTiming(Timing.CALM)
                    .withStrikes(List.of(pause(1, 5), pause(2, 30), pause(3, 40)));

    @Test
    void theEpisodeOfTheEvidenceKeepsOnlyItsOwnOperations() {
        List<Scenario> excerpts =
                new Excerpts(plan)
                        .before(LongStream.of(70 * SECOND, SECOND, 31 * SECOND, 32 * SECOND));

        assertThat(excerpts).hasSize(1);
        Scenario excerpt = excerpts.getFirst();
        assertThat(excerpt.plan().strikes()).containsExactly(pause(2, 8));
        assertThat(excerpt.spec().time()).hasSeconds(18);
        assertThat(excerpt.plan().arrivals())
                .isNotEmpty()
                .isEqualTo(
                        plan.plan().arrivals().stream()
                                .filter(arrival ->
                                        arrival.atNanos() >= 27 * SECOND
                                                && arrival.atNanos() < 40 * SECOND)
                                .map(arrival -> arrival.at(arrival.atNanos() - 22 * SECOND))
                                .toList());
    }

    @Test
    void bisectionEndsAtOneStrike() {
        List<Scenario> halves = new Excerpts(plan).halves();

        assertThat(halves.get(0).plan().strikes()).containsExactly(pause(1, 5));
        assertThat(halves.get(1).plan().strikes()).containsExactly(pause(2, 8), pause(3, 18));
        assertThat(new Excerpts(halves.get(0)).halves()).isEmpty();
    }

    private static Strike pause(int id, long atSeconds) {
        return new Strike(id, atSeconds * SECOND, SECOND, Faults.named("pause one"), 1);
    }
}
