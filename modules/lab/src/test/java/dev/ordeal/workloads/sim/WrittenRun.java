package dev.ordeal.workloads.sim;

import dev.ordeal.checker.history.HistoryWriter;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.workloads.execute.SimulatedExecutor;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import java.nio.file.Path;

/// Simulates a run, and writes its record as a real run does.
final class WrittenRun {
    private WrittenRun() {}

    static void write(Scenario scenario, Path history, Path nodes) {
        VirtualTime time = new VirtualTime();
        try (Cluster cluster = Simulation.cluster(scenario, nodes, time);
                HistoryWriter writer = new HistoryWriter(history)) {
            Runner runner = new Runner(scenario, cluster, writer, SimulatedExecutor.ORIGIN_NANOS);
            SimulatedExecutor.carryOut(scenario, runner, time, () -> {});
        }
    }
}
