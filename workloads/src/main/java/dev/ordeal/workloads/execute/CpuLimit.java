package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.workloads.plan.Patience;
import dev.ordeal.workloads.plan.Scenario;
import java.util.concurrent.atomic.DoubleAccumulator;

/// Ends a run in virtual time that makes no headway, for example because a node spins. It counts CPU time, so that a busy machine does not
/// end a healthy run. The limits are multiples of the plan's start timeout, which is how a user raises them.
final class CpuLimit extends CpuWatch {
    /// A deadlock uses no CPU, so this share of the elapsed time counts, too.
    private static final double ELAPSED_SHARE = 0.05;

    /// What a new JVM may use before its run is expected to advance.
    private static final int LOADING_SECONDS = 15;

    /// Finding the processes of the nodes reads all of `/proc`. So while virtual time advances, their CPU time is measured only this seldom.
    private static final int MAX_SKIPPED_TICKS = 20;

    /// The longest stall of a completed run in this process; negative before the first.
    private static final DoubleAccumulator HEALTHY_STALL_SECONDS =
            new DoubleAccumulator(Math::max, -1);

    /// Whether the JVM has loaded the tool already, which stalls its first run.
    private final boolean isWarm;

    /// Whether the simulation reads and patches the code of the nodes. That stalls the run of a large program for some seconds.
    private final boolean patchesCode;

    private double maxStallSeconds;
    private final double maxSeconds;

    private double lastCpuSeconds = Double.POSITIVE_INFINITY;
    private long lastVirtualNanos = -1;
    private double usedSeconds;
    private int skippedTicks;

    /// The CPU time since virtual time last advanced.
    private double stallSeconds;

    private double longestStallSeconds;

    private CpuLimit(SimulatedJvm jvm, Scenario plan) {
        super(jvm);
        isWarm = !jvm.isNew();
        patchesCode = plan.plan().needs(Control.PREEMPT);
        long timeoutSeconds =
                Math.max(
                        plan.rules().waits().startTimeout().toSeconds(),
                        ClusterSpec.START_TIMEOUT.toSeconds());
        maxStallSeconds = timeoutSeconds * Math.max(1, plan.spec().nodes() / 3.0);
        maxSeconds =
                maxStallSeconds
                        * (3
                                + plan.spec().time().toSeconds() / 10.0
                                + plan.strikes().size() / 6.0
                                + (plan.plan().upgrade().isPresent() ? 10 : 0)
                                + plan.plan().episodes().size() / 20.0
                                + plan.plan().arrivals().size() / 200.0
                                + Patience.of(plan).longest().toMinutes() / 5.0);
    }

    /// Watches the next run of this JVM until it is closed.
    static CpuLimit watch(SimulatedJvm jvm, Scenario plan) {
        CpuLimit limit = new CpuLimit(jvm, plan);
        limit.start(1);
        return limit;
    }

    /// Ends the run as soon as its virtual time advances. If that has stalled for far longer than in any completed run, the run has exceeded
    /// its limit instead: the end of a budget must not hide a node that spins.
    synchronized void stopIfHealthy() {
        if (HEALTHY_STALL_SECONDS.get() < 0) {
            jvm.kill();
            return;
        }
        if (!patchesCode) {
            maxStallSeconds = Math.min(maxStallSeconds, 3 + 3 * HEALTHY_STALL_SECONDS.get());
        }
        enforce();
        jvm.killAtNextProgress();
    }

    synchronized void countAsHealthy() {
        if (isWarm && !patchesCode) {
            HEALTHY_STALL_SECONDS.accumulate(longestStallSeconds);
        }
    }

    @Override
    void tick() {

        long virtualNanos = jvm.virtualNanos();
        boolean hasAdvanced = virtualNanos != lastVirtualNanos;
        lastVirtualNanos = virtualNanos;
        if (hasAdvanced) {
            stallSeconds = 0;
        }
        boolean isFirst = lastCpuSeconds == Double.POSITIVE_INFINITY;
        if (hasAdvanced && !isFirst && ++skippedTicks < MAX_SKIPPED_TICKS) {
            return;
        }
        double cpuSeconds = jvm.cpuSeconds();
        double step = Math.max(ELAPSED_SHARE, cpuSeconds - lastCpuSeconds);
        lastCpuSeconds = cpuSeconds;
        usedSeconds += step;
        boolean isLoading = !isWarm && virtualNanos == 0 && usedSeconds < LOADING_SECONDS;
        // After skipped ticks, the step includes time in which the run still advanced.
        if (!hasAdvanced && !isLoading && skippedTicks == 0) {
            stallSeconds += step;
        }
        skippedTicks = 0;
        longestStallSeconds = Math.max(longestStallSeconds, stallSeconds);

        enforce();
    }

    private void enforce() {
        if (longestStallSeconds > maxStallSeconds) {
            exceed("virtual time stood still for %s s of CPU", longestStallSeconds);
        } else if (usedSeconds > maxSeconds) {
            exceed("the run did not end within %s s of CPU", usedSeconds);
        }
    }
}
