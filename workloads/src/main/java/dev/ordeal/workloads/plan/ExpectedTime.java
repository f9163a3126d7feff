package dev.ordeal.workloads.plan;

import static dev.ordeal.checker.history.Nanos.SECOND;

import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.TestedSystem;
import java.time.Duration;
import java.util.List;

/// Estimates how long the run of a plan takes, if the system starts as fast as it says and fails over within seconds.
public final class ExpectedTime {
    /// What the probe of a held strike adds to it: mostly a failover.
    private static final long PROBE_NANOS = 2 * SECOND;

    /// The first answers, the final reads and the check.
    private static final long AROUND_LOAD_NANOS = 5 * SECOND;

    private static final long WARM_UP_NANOS = 4 * SECOND;

    /// The estimate is rounded up to a multiple of this.
    private static final long PRECISION_NANOS = 5 * SECOND;

    private ExpectedTime() {}

    /// Returns the sentence with which a run begins.
    ///
    /// @param choosesRate whether a run on real nodes begins with a warm-up
    public static String describe(Scenario scenario, boolean choosesRate) {
        RunSpec spec = scenario.spec();
        long loadNanos = estimateLoadNanos(scenario);
        boolean warmsUp = choosesRate && RunDefaults.fitsLoadToMachine(spec);
        long nanos =
                estimateStartNanos(spec)
                        + (warmsUp ? WARM_UP_NANOS : 0)
                        + loadNanos
                        + Patience.settle(spec, scenario.rules()).toNanos()
                        + AROUND_LOAD_NANOS;
        String total = Wait.formatTime(Math.ceilDiv(nanos, PRECISION_NANOS) * PRECISION_NANOS);
        if (spec.cluster() == RunSpec.ClusterKind.SIM) {
            return "this run should take about %s of simulated time, and much less on the clock"
                    .formatted(total);
        }
        if (!spec.cluster().isRealTime()) {
            return "this run should take about %s of simulated time, which passes as fast as the nodes compute"
                    .formatted(total);
        }
        return "this run should take about %s%s"
                .formatted(
                        total,
                        loadNanos > spec.time().toNanos() + PRECISION_NANOS
                                ? ", because the faults that it must inject need more than --time"
                                : "");
    }

    /// Nodes that start together compete for the cores: each further one adds half the time of the first.
    private static long estimateStartNanos(RunSpec spec) {
        Duration restart =
                KnownSystems.named(spec.system())
                        .map(TestedSystem::restartTime)
                        .orElse(Duration.ZERO);
        return restart.toNanos() * (spec.services().nodes().size() + 1) / 2;
    }

    /// In real time, the probes take their time from the optional strikes. In simulated time, it is added to the load.
    private static long estimateLoadNanos(Scenario scenario) {
        List<Strike> held =
                scenario.strikes().stream().filter(scenario.rules().probes()::holds).toList();
        long probesNanos = held.size() * PROBE_NANOS;
        long plannedNanos = scenario.spec().time().toNanos();
        if (!scenario.spec().cluster().isRealTime()) {
            long cuts =
                    held.stream()
                            .filter(strike -> strike.fault().needs().contains(Control.CUT))
                            .count();
            long longIsolations =
                    scenario.rules().probes().awaitsFailover()
                            ? Math.min(cuts, HardestCasePlan.MAX_LONG_ISOLATIONS)
                            : 0;
            return plannedNanos
                    + probesNanos
                    + longIsolations * HardestCasePlan.LONG_ISOLATION_NANOS;
        }
        long lastEndNanos = held.stream().mapToLong(Strike::endNanos).max().orElse(0);
        return Math.max(plannedNanos, lastEndNanos + probesNanos);
    }
}
