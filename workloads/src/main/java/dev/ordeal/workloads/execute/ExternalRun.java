package dev.ordeal.workloads.execute;

import dev.ordeal.checker.history.HistoryLog;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.Drive;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.Runner;
import dev.ordeal.workloads.run.load.ExternalClients;

/// A run on a cluster that a test has started, with [clients of the test's own][ExternalClients]. It has no folder, because no plan
/// can repeat those clients.
///
/// @param log gets the events of the runner
/// @param originNanos the scheduler's time at time 0 of the history
public record ExternalRun(Cluster cluster, Drive time, HistoryLog log, long originNanos) {

    /// Injects the faults of the plan, and returns when the healed cluster has served the clients, or the time for that is over.
    public void run(Scenario plan, ExternalClients clients) {
        Runner runner = new Runner(plan, cluster, log, originNanos);
        cluster.onIncident(runner::recordIncident);
        try {
            time.runUntil(runner.runWith(clients));
        } finally {
            runner.close();
        }
    }
}
