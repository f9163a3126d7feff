package dev.ordeal.workloads.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.workloads.plan.Disturbance;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Shrinker.Bounds;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("landing")
final class ShrinkerTest {
    private static final int SEEDS = 1_000;

    private static final Bounds BOUNDS = new Bounds(5_000, Duration.ofMinutes(2));

    private static Optional<Shrunk> shrink(Scenario scenario, Bounds bounds) {
        return shrink(scenario, bounds, 1, progress -> true);
    }

    private static Optional<Shrunk> shrink(
            Scenario scenario,
            Bounds bounds,
            int threads,
            Predicate<Shrinker.Progress> onProgress) {
        return Shrinker.shrink(
                scenario, Simulation::run, Violation::first, bounds, threads, onProgress);
    }

    private static Scenario scenario(String workload, long seed, @Nullable String bug) {
        return Draw.of(Workload.named(workload).orElseThrow(), seed, null, bug).scenario();
    }

    /// The first scenario with a violation and with several strikes.
    private static Scenario violated(String workload, String bug) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Scenario scenario = scenario(workload, seed, bug);
            if (scenario.plan().strikes().size() > 1
                    && Violation.first(Simulation.run(scenario).judgement()).isPresent()) {
                return scenario;
            }
        }
        throw new AssertionError(SEEDS + " seeds do not show " + bug);
    }

    @ParameterizedTest
    @CsvSource({
        "register, local-read",
        "register, follower-read",
        "register, ack-on-append",
        "append, vote-in-memory"
    })
    void shrunkRunIsSmallAndAlwaysHasTheSameViolation(String workload, String bug) {
        Scenario scenario = violated(workload, bug);
        Shrunk shrunk = shrink(scenario, BOUNDS).orElseThrow();
        assertThat(shrunk.strikes()).isLessThanOrEqualTo(8);
        assertThat(shrunk.operations()).isLessThan(scenario.plan().arrivals().size() / 10);
        assertThat(shrunk.finished()).isTrue();
        Scenario read = PlanJson.read(PlanJson.write(shrunk.scenario()));
        for (int time = 0; time < 2; time++) {
            Simulation.Outcome outcome = Simulation.run(read);
            assertThat(shrunk.violation().isIn(outcome.judgement())).isTrue();
            assertThat(outcome.strikes()).isEqualTo(read.plan().strikes());
        }
    }

    /// A node with this bug truncates its log at every message. It loses entries only if one message overtakes another.
    @Test
    void replacesABadNetworkByAFewDeliveries() {
        Scenario scenario = violated("append", "truncate-always");
        Shrunk shrunk = shrink(scenario, BOUNDS).orElseThrow();
        assertThat(shrunk.scenario().deliveries()).isNotEmpty().hasSizeLessThanOrEqualTo(20);
        assertThat(
                        Disturbance.of(
                                shrunk.scenario().conditions(),
                                Simulation.calm(shrunk.scenario().spec())))
                .noneMatch(Disturbance::isOfMessages);
        Scenario spared = shrunk.scenario().delivering(List.of());
        assertThat(shrunk.violation().isIn(Simulation.run(spared).judgement())).isFalse();
    }

    @Test
    void resultDoesNotDependOnTheNumberOfThreads() {
        Scenario scenario = violated("register", "follower-read");
        Shrunk alone = shrink(scenario, BOUNDS).orElseThrow();
        Shrunk three = shrink(scenario, BOUNDS, 3, progress -> true).orElseThrow();
        assertThat(three.scenario()).isEqualTo(alone.scenario());
        assertThat(three.runs()).isEqualTo(alone.runs());
    }

    @Test
    void stopsAtTheBoundAndReportsIt() {
        Scenario scenario = violated("register", "local-read");
        Shrunk shrunk = shrink(scenario, new Bounds(10, Duration.ofHours(1))).orElseThrow();
        assertThat(shrunk.runs()).isEqualTo(10);
        assertThat(shrunk.finished()).isFalse();
        assertThat(shrunk.violation().isIn(Simulation.run(shrunk.scenario()).judgement())).isTrue();
    }

    @Test
    void stoppedSearchReturnsTheSmallestScenarioSoFar() {
        Scenario scenario = violated("register", "local-read");
        Shrunk shrunk = shrink(scenario, BOUNDS, 1, progress -> progress.runs() < 5).orElseThrow();
        assertThat(shrunk.finished()).isFalse();
        assertThat(shrunk.runs()).isBetween(5, 6);
    }

    @Test
    void validRunIsNotShrunk() {
        Optional<Shrunk> shrunk = shrink(scenario("register", 1, null), BOUNDS);
        assertThat(shrunk).isEmpty();
    }
}
