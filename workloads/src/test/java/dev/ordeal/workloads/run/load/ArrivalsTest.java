package dev.ordeal.workloads.run.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.checker.history.HistoryInMemory;
import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.NeverStarted;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.TestSpec;
import dev.ordeal.workloads.run.LateFaultsTest;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.ToyStore;
import dev.ordeal.workloads.sim.Simulation;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Many operations are due at once, as they are after a pause of the runner. Three clients can write, and each write takes 2 ms.
final class ArrivalsTest {
    private static LoadEnded sendAtOnce(int writes, ClusterKind cluster) {
        RunSpec spec = new TestSpec(NeverStarted.NAME, cluster).spec();
        Scenario plan =
                Scenario.of(spec, Simulation.calm(LateFaultsTest.SPEC))
                        .withArrivals(
                                IntStream.range(0, writes)
                                        .mapToObj(i ->
                                                new Arrival(0, 3, Operation.write("k1", "v" + i))));
        VirtualTime time = new VirtualTime();
        HistoryInMemory log = new HistoryInMemory();
        Runner runner = new Runner(plan, new ToyStore(time, 1), log, 0);
        time.runUntil(runner.start());
        time.runUntil(runner.run());
        return log.history().nemesis(LoadEnded.class).findFirst().orElseThrow();
    }

    @Test
    void inRealTimeOperationsTakeTurnsAtTheClients() {
        LoadEnded load = sendAtOnce(100, ClusterKind.PROCESS);

        assertThat(load.arrivals()).isEqualTo(100);
        assertThat(load.missed()).isZero();
    }

    @Test
    void operationsThatFindNoClientWithinATenthOfASecondAreSkippedAndCounted() {
        LoadEnded load = sendAtOnce(1_000, ClusterKind.PROCESS);

        assertThat(load.arrivals()).isEqualTo(1_000);
        assertThat(load.arrivals() - load.missed()).isBetween(150, 153);
    }

    @Test
    void inSimulationNoOperationWaitsForAClient() {
        assertThat(sendAtOnce(100, ClusterKind.VIRTUAL).missed()).isEqualTo(97);
    }
}
