package dev.ordeal.search.regression;

import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Arrival;
import dev.ordeal.workloads.plan.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleSupplier;

/// Stretches the time between the beginnings and ends of strikes, for a program whose timers have changed. Everything keeps its order, and
/// an operation close to a strike keeps its distance, so that it is still in flight when the strike begins.
final class TimeWarp {
    private static final long MAX_NANOS = Duration.ofDays(1).toNanos();

    private final Scenario scenario;

    /// Points of a piecewise linear function from the old time to the new one.
    private final TreeMap<Long, Long> points = new TreeMap<>();

    /// @param marginNanos how much time at both ends of an interval is not stretched
    /// @param factors asked once for each interval
    TimeWarp(Scenario scenario, long marginNanos, DoubleSupplier factors) {
        this.scenario = scenario;
        Set<Long> boundaries = new TreeSet<>(List.of(scenario.spec().time().toNanos()));
        for (Strike strike : scenario.plan().strikes()) {
            boundaries.add(strike.atNanos());
            boundaries.add(strike.endNanos());
        }
        points.put(0L, 0L);
        for (long end : boundaries) {
            long start = points.lastKey();
            long newStart = points.lastEntry().getValue();
            long margin = Math.min(marginNanos, (end - start) / 4);
            long middle = (long) Math.ceil((end - start - 2 * margin) * factors.getAsDouble());
            points.put(start + margin, newStart + margin);
            points.put(end - margin, newStart + margin + middle);
            points.put(end, newStart + 2 * margin + middle);
        }
    }

    Scenario apply() {
        if (points.lastEntry().getValue() > MAX_NANOS) {
            return scenario;
        }
        List<Strike> strikes = scenario.plan().strikes().stream().map(this::warped).toList();
        List<Arrival> arrivals =
                scenario.plan().arrivals().stream()
                        .map(arrival -> arrival.at(warped(arrival.atNanos())))
                        .toList();
        return scenario.withStrikes(strikes)
                .withArrivals(arrivals)
                .until(warped(scenario.spec().time().toNanos()));
    }

    private Strike warped(Strike strike) {
        long start = warped(strike.atNanos());
        return strike.beginningAt(start).lasting(warped(strike.endNanos()) - start);
    }

    private long warped(long nanos) {
        Map.Entry<Long, Long> before = Objects.requireNonNull(points.floorEntry(nanos));
        Map.Entry<Long, Long> after = points.higherEntry(nanos);
        double slope =
                after == null
                        ? 1
                        : (double) (after.getValue() - before.getValue())
                                / (after.getKey() - before.getKey());
        return before.getValue() + (long) (slope * (nanos - before.getKey()));
    }
}
