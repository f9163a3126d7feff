package dev.ordeal.workloads.run.load;

import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.Thinning;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.Overtime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A load of timed arrivals and strikes, which lasts for the planned time. On real nodes it goes on while strikes are late, for example
/// because a node needed seconds to restart, and then for the [Overtime], if too few of them have counted.
final class TimedLoad implements Load {
    /// The longest extension of the load for late strikes. The time that they have waited for probes does not count.
    private static final long MAX_LATENESS_NANOS = 60_000_000_000L;

    private final RunSpec spec;
    private final Cluster cluster;
    private final Timetable timetable;
    private final Traffic traffic;

    /// Null unless the run is in real time, and may add strikes.
    private final @Nullable Overtime overtime;

    TimedLoad(Scenario scenario, Cluster cluster, Recorder recorder, Timetable timetable) {
        this.spec = scenario.spec();
        this.cluster = cluster;
        this.timetable = timetable;
        this.traffic = timetable.traffic();
        LoadTime time = new LoadTime(cluster.scheduler(), timetable.stop().loadOver());
        this.overtime =
                Overtime.isAllowedIn(scenario)
                        ? new Overtime(
                                scenario,
                                cluster,
                                recorder,
                                traffic.recoveryWait(),
                                timetable.prober(),
                                time)
                        : null;
    }

    @Override
    public CompletableFuture<Void> run() {
        long plannedNanos = spec.time().toNanos();
        timetable.begin();
        var _ = cluster.scheduler().after(plannedNanos, this::finishOrExtend);
        return timetable
                .run(() -> timetable.end(plannedNanos, /* otherRequests= */ 0))
                .thenCompose(ended -> timetable.faultsLifted());
    }

    private void finishOrExtend() {
        if (cluster.isExact() || !decideToContinue()) {
            timetable.finish(LoadEnded.ON_TIME);
        } else {
            extend(1);
        }
    }

    /// Sends further operations, one extension after the other, until no more are needed.
    ///
    /// @param number the number of this extension, from 1
    private void extend(int number) {
        traffic.sendExtension(number);
        Polling polling = new Polling(cluster.scheduler());
        long lengthNanos = LoadPlan.extensionTime(spec, number).toNanos();
        var _ =
                polling.until(polling.patience(lengthNanos), () -> !decideToContinue())
                        .thenAccept(caughtUp -> {
                            if (caughtUp) {
                                timetable.finish(LoadEnded.LATE);
                            } else {
                                extend(number + 1);
                            }
                        });
    }

    /// Decides whether the load must go on after its planned time, and returns true if so. Once no strike is late, it also starts
    /// the overtime if the run needs one.
    private boolean decideToContinue() {
        if (timetable.arePlannedFaultsOver()) {
            return !timetable.stop().loadOver().isDone() && !timetable.faultsLifted().isDone();
        }
        long lateNanos = timetable.exceededNanos() - traffic.recoveryWait().delayedNanos();
        // The time of a probe is only deducted when it is over, and it may wait for a majority that
        // does not serve.
        long ofProbeNanos =
                traffic.recoveryWait().isDelayed() ? spec.cluster().computeStallNanos() : 0;
        if (lateNanos < MAX_LATENESS_NANOS + ofProbeNanos && areStrikesLate()) {
            return true;
        }
        if (overtime == null || !overtime.isNeeded()) {
            return false;
        }
        timetable.injectMoreFaults(() -> overtime.run(timetable.startedNanos()));
        return true;
    }

    /// Whether a kind of fault has not taken effect yet, or slow recoveries have taken time from the load. In `sim`, where the
    /// times of strikes are exact, only probes take time.
    private boolean areStrikesLate() {
        return (spec.cluster() != RunSpec.ClusterKind.SIM && timetable.isBehindPlan())
                || timetable.prober().awaitsHeldStrikes()
                || traffic.recoveryWait().needsMoreLoad(timetable.exceededNanos());
    }

    @Override
    public List<Strike> strikes() {
        return timetable.strikes();
    }

    @Override
    public Optional<String> faultsInForce() {
        return timetable
                .faultsInForce()
                .or(() -> Optional.ofNullable(overtime).flatMap(Overtime::inForce));
    }

    @Override
    public Optional<Scenario> extendedPlan() {
        return Optional.ofNullable(overtime)
                .flatMap(Overtime::extendedPlan)
                .map(extended ->
                        traffic.chosenRate()
                                .map(chosen -> Thinning.toRate(extended, chosen.perSecond()))
                                .orElse(extended));
    }
}
