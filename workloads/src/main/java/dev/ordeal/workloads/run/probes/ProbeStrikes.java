package dev.ordeal.workloads.run.probes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Chore;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Power;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Compaction;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.control.LoadTime;
import dev.ordeal.workloads.run.recording.Recorder;
import dev.ordeal.workloads.run.strikes.StrikeProber;
import dev.ordeal.workloads.run.strikes.Strikes;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/// Injects the strikes that a probe needs beyond those of the plan. They are recorded like all others, with a mark that says so.
final class ProbeStrikes {
    /// Their ids begin this far after those of the plan, which leaves room for the strikes that an extension adds.
    private static final int ID_GAP = 1_000;

    /// The probe lifts its strikes long before this time is over.
    private static final long MAX_NANOS = 600_000_000_000L;

    private final Cluster cluster;
    private final Recorder recorder;
    private final ClusterKind kind;
    private final LoadTime load;
    private final List<Fault> faults;
    private final int firstId;

    /// @param load lifts all strikes when it is over
    ProbeStrikes(Scenario scenario, Cluster cluster, Recorder recorder, LoadTime load) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.kind = scenario.spec().cluster();
        this.load = load;
        this.faults = scenario.spec().faults();
        this.firstId =
                1 + scenario.strikes().stream().mapToInt(Strike::id).max().orElse(0) + ID_GAP;
    }

    /// A strike that has begun. It stays in force until it is lifted, or the load is over.
    ///
    /// @param inForce completes when the fault is in force, or could not be injected
    /// @param liftRequested completing it lifts the fault
    /// @param lifted completes when the fault has been lifted
    record Running(
            CompletableFuture<Void> inForce,
            CompletableFuture<Void> liftRequested,
            CompletableFuture<Void> lifted) {
        CompletableFuture<Void> lift() {
            liftRequested.complete(null);
            return lifted;
        }
    }

    /// Kills these nodes or, if the fault is a power failure, cuts their power.
    Running beginCrash(Fault fault, List<NodeId> nodes) {
        SortedSet<NodeId> victims = new TreeSet<>(nodes);
        return begin(
                fault,
                Course.of(
                        fault instanceof Power
                                ? new Injection.PowerLoss(victims)
                                : new Injection.Killed(victims)));
    }

    Running begin(Fault fault, Course course) {
        return begin(fault, course, completedFuture(null));
    }

    /// @param checkDue completes when the effect of the fault may be checked
    Running begin(Fault fault, Course course, CompletableFuture<Void> checkDue) {
        Strike strike =
                new Strike(
                        firstId + recorder.countStrikesForProbes(),
                        0,
                        MAX_NANOS,
                        fault,
                        0,
                        course,
                        null);
        recorder.markAsForProbe(strike);
        CompletableFuture<Void> over = load.over().copy();
        Strikes strikes =
                new Strikes(cluster, recorder, List.of(strike), kind, over, StrikeProber.NONE);
        CompletableFuture<Void> lifted = strikes.runNow(strike, checkDue);
        return new Running(strikes.firstInForce.runAfterEither(lifted, () -> {}), over, lifted);
    }

    /// Runs the requested chores that may compact a log, at one node after the other.
    CompletableFuture<Void> runCompactions(List<NodeId> nodes) {
        CompletableFuture<Void> done = completedFuture(null);
        for (var fault : faults) {
            if (fault instanceof Chore(String name) && Compaction.NAMES.matcher(name).find()) {
                for (NodeId node : nodes) {
                    Course course = Course.of(new Injection.Maintained(name, node));
                    done = done.thenCompose(earlier -> begin(fault, course).lift());
                }
            }
        }
        return done;
    }
}
