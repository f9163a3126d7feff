package dev.ordeal.workloads.run.load;

import dev.ordeal.checker.history.NemesisEvent.LoadEnded;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Wait;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.LoadPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.Thinning;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.Overtime;
import dev.ordeal.workloads.run.strikes.RequiredFirst;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A load of timed arrivals and strikes, which lasts for the planned time. It goes on until the [required strikes][RequiredFirst] are
/// over, and on real nodes then for the [Overtime], if too few of them have counted. A plan without optional strikes, such as a shrunk
/// one, instead makes up for the time that its strikes have lost.
final class TimedLoad implements Load {
    /// The longest extension of the load for the late strikes of a plan without optional ones. The time that they have waited for
    /// probes does not count.
    private static final long MAX_LATENESS_NANOS = 60_000_000_000L;

    /// A required strike may take as long as this many starts of a node. Each of its steps has a limit of its own, too.
    private static final int MAX_RESTARTS = 20;

    private final Scenario scenario;
    private final RunSpec spec;
    private final Cluster cluster;
    private final Timetable timetable;
    private final Traffic traffic;
    private final LoadTime time;

    /// Null unless the run is in real time, and may add strikes.
    private final @Nullable Overtime overtime;

    /// Null until the load begins, and if the plan has no optional strikes.
    private @Nullable RequiredFirst order;

    TimedLoad(Scenario scenario, Cluster cluster, Recorder recorder, Timetable timetable) {
        this.scenario = scenario;
        this.spec = scenario.spec();
        this.cluster = cluster;
        this.timetable = timetable;
        this.traffic = timetable.traffic();
        this.time = new LoadTime(cluster.scheduler(), timetable.stop().loadOver());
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
        if (scenario.plan().requests().hasOptionalStrikes() && !cluster.isExact()) {
            order = new RequiredFirst(scenario, traffic.recoveryWait(), time);
            timetable.follow(order);
            // Each operation costs a simulated program milliseconds of CPU.
            if (spec.cluster().isVirtual()) {
                traffic.recoveryWait().thinLoadWhile(order::isLoadBeyondTime);
            }
        }
        var _ = cluster.scheduler().after(plannedNanos, this::finishOrExtend);
        return timetable
                .run(() -> timetable.end(plannedNanos, /* otherRequests= */ 0))
                .thenCompose(ended -> timetable.faultsLifted());
    }

    private void finishOrExtend() {
        if (cluster.isExact() || !decideToContinue()) {
            timetable.finish(LoadEnded.ON_TIME);
        } else {
            var _ = timetable.waits().track(this::describeWait, time.over());
            extend(1);
        }
    }

    /// Returns what the load is waiting for, now that its time is up.
    private Wait describeWait() {
        if (order == null || order.countPending() == 0) {
            return new Wait("the load to finish", time.nanos(), Wait.NO_LIMIT);
        }
        // A simulated load may have some of its time left, and the line then shows only that.
        return new Wait(
                order.countPending() == 1
                        ? "the last required fault"
                        : "the next of %s required faults".formatted(order.countPending()),
                time.nanos(),
                computeDeadlineNanos(order));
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
                                timetable.finish(isTooSlow() ? LoadEnded.TOO_SLOW : LoadEnded.LATE);
                            } else {
                                extend(number + 1);
                            }
                        });
    }

    /// Decides whether the load must go on after its planned time, and returns true if so. Once no strike is late, it also starts
    /// the overtime if the run needs one.
    private boolean decideToContinue() {
        // Nodes that a fault has made exit start again when it is lifted.
        if (faultsInForce().isEmpty() && Healing.isBeyondRecovery(spec, cluster)) {
            return false;
        }
        if (timetable.arePlannedFaultsOver()) {
            return !timetable.stop().loadOver().isDone() && !timetable.faultsLifted().isDone();
        }
        if (order == null ? makesUpForLateStrikes() : awaitsRequiredStrikes(order)) {
            return true;
        }
        if (overtime == null || !overtime.isNeeded()) {
            return false;
        }
        timetable.injectMoreFaults(() -> overtime.run(timetable.startedNanos()));
        return true;
    }

    private boolean awaitsRequiredStrikes(RequiredFirst required) {
        return (required.countPending() > 0 || required.measureRemainingLoadNanos() > 0)
                && !isTooSlow();
    }

    private boolean isTooSlow() {
        return order != null && time.nanos() >= computeDeadlineNanos(order);
    }

    /// Returns the time at which the load stops waiting for its next required strike.
    private long computeDeadlineNanos(RequiredFirst required) {
        long plannedEndNanos = timetable.startedNanos() + spec.time().toNanos();
        Duration startTimeout = scenario.rules().waits().startTimeout();
        long startNanos = Math.max(startTimeout.toNanos(), ClusterSpec.START_TIMEOUT.toNanos());
        return Math.max(plannedEndNanos, required.lastLiftedNanos()) + MAX_RESTARTS * startNanos;
    }

    private boolean makesUpForLateStrikes() {
        long lateNanos = timetable.exceededNanos() - traffic.recoveryWait().delayedNanos();
        // The time of a probe is only deducted when it is over, and it may wait for a majority that
        // does not serve.
        long ofProbeNanos =
                traffic.recoveryWait().isDelayed() ? spec.cluster().computeStallNanos() : 0;
        return lateNanos < MAX_LATENESS_NANOS + ofProbeNanos && areStrikesLate();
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
