package dev.ordeal.benchmarks.service;

import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.workload.KeyLifetime;
import java.time.Duration;
import java.util.function.Predicate;

/// A cheap stand-in for a long run with a [DataLoss]. It lasts as long, and the key that loses data is as old and as busy
/// as in the whole run, but most operations on other keys are left out.
public final class LoadSample {
    /// The load is complete for over a minute, so a key that has not changed since the first minute has really retired.
    private static final long START_NANOS = Duration.ofSeconds(70).toNanos();

    private static final long AROUND_LOSS_NANOS = Duration.ofMinutes(1).toNanos();

    private LoadSample() {}

    public static Scenario of(Scenario whole) {
        Predicate<Arrival> isKept = nearLoss(whole).or(arrival -> arrival.atNanos() < START_NANOS);
        return whole.withArrivals(whole.plan().arrivals().stream().filter(isKept).toList());
    }

    /// The operations of one planned key, which the seed chooses. If the plan itself moves on to new keys, those around
    /// the time of the loss.
    private static Predicate<Arrival> nearLoss(Scenario whole) {
        RunSpec spec = whole.spec();
        if (KeyLifetime.of(spec.workload()).filter(KeyLifetime.PLANNED::equals).isPresent()) {
            long lossNanos = DataLoss.timeIn(whole).toNanos();
            return arrival -> Math.abs(arrival.atNanos() - lossNanos) < AROUND_LOSS_NANOS;
        }
        String key = spec.workload().key(1 + Math.floorMod(spec.seed(), spec.keys()));
        return arrival -> key.equals(arrival.operation().key());
    }
}
