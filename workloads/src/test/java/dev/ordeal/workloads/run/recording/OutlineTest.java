package dev.ordeal.workloads.run.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.reach.Reach;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.Goals;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.ToyStore;
import dev.ordeal.workloads.sim.Simulation;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("landing")
final class OutlineTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sampleOfALongRunAsksForOvertimeOnlyIfTheStrikesDidNotCount(boolean strikesAreDuds) {
        RunSpec spec =
                new TestSpec(NeverStarted.NAME, RunSpec.ClusterKind.PROCESS)
                        .faults("kill")
                        .time(Duration.ofSeconds(210))
                        .rate(1_000)
                        .clients(30)
                        .spec();
        Scenario plan =
                Goals.requesting("kill", Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC)));
        VirtualTime time = new VirtualTime();
        ToyStore store = new ToyStore(time, 1);
        store.duds = strikesAreDuds ? plan.strikes().size() : 0;
        HistoryInMemory log = new HistoryInMemory();
        Runner runner = new Runner(plan, store, log, 0);

        time.runUntil(runner.start());
        time.runUntil(runner.run());

        assertThat(runner.extendedPlan().isPresent()).isEqualTo(strikesAreDuds);
        assertThat(Reach.of(log.history()).orElseThrow().findGapsOfLoad()).isEmpty();
    }
}
