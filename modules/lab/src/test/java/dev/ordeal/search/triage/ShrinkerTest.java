package dev.ordeal.search.triage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.workloads.execute.Cancellation;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Disturbance;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Draw;
import dev.ordeal.workloads.sim.Simulated;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("nightly")
final class ShrinkerTest {
    private static final int SEEDS = 1_000;

    private static final int RUNS = 5_000;

    private final Cancellation interrupt = new Cancellation();

    private Triage triage(int runs) {
        return new Triage(Path.of("unused"), interrupt).shrinking(runs, Duration.ofHours(1));
    }

    private static Scenario scenario(String workload, long seed, @Nullable String bug) {
        return Draw.of(Workload.named(workload).orElseThrow(), seed, null, bug).scenario();
    }

    /// The first scenario with a violation and with several strikes.
    private static Scenario violated(String workload, String bug) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            Scenario scenario = scenario(workload, seed, bug);
            if (scenario.plan().strikes().size() > 1
                    && BugId.first(scenario, Simulated.run(scenario).judgement()).isPresent()) {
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
        Shrunk shrunk = triage(RUNS).shrink(scenario, null, 1).orElseThrow();
        assertThat(shrunk.strikes()).isLessThanOrEqualTo(8);
        assertThat(shrunk.operations()).isLessThan(scenario.plan().arrivals().size() / 10);
        assertThat(shrunk.end()).isEqualTo(Shrunk.End.MINIMAL);
        Scenario read = PlanJson.read(PlanJson.write(shrunk.scenario()));
        for (int time = 0; time < 2; time++) {
            Outcome outcome = Simulated.run(read);
            assertThat(shrunk.violation().bug().isIn(outcome.judgement())).isTrue();
            assertThat(outcome.strikes()).isEqualTo(read.plan().strikes());
        }
    }

    /// A node with this bug truncates its log at every message. It loses entries only if one message overtakes another.
    @Test
    void replacesABadNetworkByAFewDeliveries() {
        Scenario scenario = violated("append", "truncate-always");
        Shrunk shrunk = triage(RUNS).shrink(scenario, null, 1).orElseThrow();
        assertThat(shrunk.scenario().deliveries()).isNotEmpty().hasSizeLessThanOrEqualTo(20);
        assertThat(
                        Disturbance.of(
                                shrunk.scenario().conditions(),
                                Simulation.calm(shrunk.scenario().spec())))
                .noneMatch(Disturbance::isOfMessages);
        Scenario spared = shrunk.scenario().delivering(List.of());
        assertThat(shrunk.violation().bug().isIn(Simulated.run(spared).judgement())).isFalse();
    }

    @Test
    void resultDoesNotDependOnTheNumberOfThreads() {
        Scenario scenario = violated("register", "follower-read");
        Shrunk alone = triage(RUNS).shrink(scenario, null, 1).orElseThrow();
        Shrunk three = triage(RUNS).shrink(scenario, null, 3).orElseThrow();
        assertThat(three.scenario()).isEqualTo(alone.scenario());
        assertThat(three.runs()).isEqualTo(alone.runs());
    }

    @Test
    void stopsAtTheBoundAndReportsIt() {
        Scenario scenario = violated("register", "local-read");
        Shrunk shrunk = triage(10).shrink(scenario, null).orElseThrow();
        assertThat(shrunk.runs()).isEqualTo(10);
        assertThat(shrunk.end()).isEqualTo(Shrunk.End.RUNS);
        assertThat(shrunk.violation().bug().isIn(Simulated.run(shrunk.scenario()).judgement()))
                .isTrue();
    }

    @Test
    void stoppedSearchReturnsTheSmallestScenarioSoFar() {
        Scenario scenario = violated("register", "local-read");
        Triage.Listener stopping =
                new Triage.Listener() {
                    @Override
                    public void progress(int runs, Scenario smallest) {
                        if (runs >= 5) {
                            interrupt.cancel();
                        }
                    }
                };
        Shrunk shrunk = triage(RUNS).watchedBy(stopping).shrink(scenario, null, 1).orElseThrow();
        assertThat(shrunk.end()).isEqualTo(Shrunk.End.STOPPED);
        assertThat(shrunk.runs()).isBetween(5, 6);
    }

    @Test
    void validRunIsNotShrunk() {
        Optional<Shrunk> shrunk = triage(RUNS).shrink(scenario("register", 1, null), null);
        assertThat(shrunk).isEmpty();
    }

    @Test
    void aRunIsGivenUpWhenItIsCancelled() {
        interrupt.cancel();

        assertThatThrownBy(() -> triage(RUNS).shrink(scenario("register", 1, null), null))
                .isInstanceOf(CancellationException.class);
    }
}
