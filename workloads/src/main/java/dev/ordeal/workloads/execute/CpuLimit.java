package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Ends a run in virtual time that makes no headway, for example because a node spins. It counts CPU time, so that a busy machine does not
/// end a healthy run. The limits are multiples of the plan's start timeout, which is how a user raises them.
final class CpuLimit implements AutoCloseable {
    private static final ScheduledExecutorService TIMER =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("cpu-limit").factory());

    /// A deadlock uses no CPU, so this share of the elapsed time counts, too.
    private static final double ELAPSED_SHARE = 0.05;

    /// With fewer healthy runs than this, their cost says little about the next one.
    private static final int MIN_HEALTHY_RUNS = 8;

    private static volatile Healthy healthy = new Healthy(0, 0, 0);

    /// The highest cost and the longest stall of the runs that this process has completed.
    private record Healthy(long runs, double seconds, double stallSeconds) {}

    private final SimulatedJvm jvm;
    private final double maxStallSeconds;
    private final double maxSeconds;
    private @Nullable Future<?> ticks;

    private double lastCpuSeconds = Double.POSITIVE_INFINITY;
    private long lastVirtualNanos = -1;
    private double usedSeconds;

    /// The CPU time since virtual time last advanced.
    private double stallSeconds;

    private double longestStallSeconds;
    private boolean isStopping;
    private @Nullable String whyExceeded;

    private CpuLimit(SimulatedJvm jvm, Scenario plan) {
        this.jvm = jvm;
        long timeoutSeconds =
                Math.max(
                        plan.rules().startTimeout().toSeconds(),
                        ClusterSpec.START_TIMEOUT.toSeconds());
        maxStallSeconds = timeoutSeconds * Math.max(1, plan.spec().nodes() / 3.0);
        maxSeconds =
                maxStallSeconds
                        * (3
                                + plan.spec().time().toSeconds() / 10.0
                                + plan.plan().strikes().size() / 6.0
                                + plan.plan().arrivals().size() / 200.0);
    }

    /// Watches the next run of this JVM until it is closed.
    static CpuLimit watch(SimulatedJvm jvm, Scenario plan) {
        CpuLimit limit = new CpuLimit(jvm, plan);
        synchronized (limit) {
            limit.ticks = TIMER.scheduleWithFixedDelay(limit::tick, 1, 1, TimeUnit.SECONDS);
        }
        return limit;
    }

    /// Ends the run as soon as its virtual time advances. A run that is far slower than all healthy ones has exceeded its limit instead:
    /// the end of a budget must not hide a node that spins.
    synchronized void stopIfHealthy() {
        isStopping = true;

        if (healthy.runs >= MIN_HEALTHY_RUNS && usedSeconds > 10 + 10 * healthy.seconds) {
            exceed(
                    "the run had used %s s of CPU, over ten times as much as any other",
                    usedSeconds);
        }
        jvm.killAtNextProgress();
    }

    synchronized void countAsHealthy() {
        addHealthy(usedSeconds, longestStallSeconds);
    }

    private static synchronized void addHealthy(double seconds, double stallSeconds) {
        healthy =
                new Healthy(
                        healthy.runs + 1,
                        Math.max(healthy.seconds, seconds),
                        Math.max(healthy.stallSeconds, stallSeconds));
    }

    synchronized Optional<String> whyExceeded() {
        return Optional.ofNullable(whyExceeded);
    }

    private synchronized void tick() {
        if (ticks == null) {
            return;
        }
        double cpuSeconds = jvm.cpuSeconds();
        double step = Math.max(ELAPSED_SHARE, cpuSeconds - lastCpuSeconds);
        lastCpuSeconds = cpuSeconds;
        usedSeconds += step;
        long virtualNanos = jvm.virtualNanos();
        stallSeconds = virtualNanos == lastVirtualNanos ? stallSeconds + step : 0;
        lastVirtualNanos = virtualNanos;
        longestStallSeconds = Math.max(longestStallSeconds, stallSeconds);

        if (stallSeconds > maxStallSeconds
                || (isStopping && stallSeconds > 4 + 4 * healthy.stallSeconds)) {
            exceed("virtual time stood still for %s s of CPU", stallSeconds);
        } else if (usedSeconds > maxSeconds) {
            exceed("the run did not end within %s s of CPU", usedSeconds);
        }
    }

    private void exceed(String what, double seconds) {
        whyExceeded =
                what.formatted(Math.round(seconds))
                        + ": a node may be spinning. If the system is only slow, raise --start-timeout";
        jvm.kill();
    }

    @Override
    public synchronized void close() {
        if (ticks != null) {
            ticks.cancel(false);
            ticks = null;
        }
    }
}
