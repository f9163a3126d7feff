package dev.ordeal.search.application;

import static dev.ordeal.checker.history.Nanos.HOUR;
import static dev.ordeal.search.strategy.Window.MILLI;
import static dev.ordeal.search.strategy.Window.SECOND;

import dev.ordeal.search.Rng;
import dev.ordeal.search.strategy.Weights;
import java.util.Collection;
import java.util.List;

/// Draws the lengths of faults and of quiet times.
///
/// @param timers the lengths of the programs' sleeps and timeouts, and of a failover
public record TimeScale(List<Long> timers, long minNanos, long maxNanos) {
    private static final long BRIEF_NANOS = 50 * MILLI;

    /// What one wait may cost. Prices are counts and not CPU time, so that a seed gives the same search everywhere.
    private static final long WAKE_UPS_PER_WAIT = 1_600;

    /// Assumed on top of the survey's rate, because programs retry during a fault.
    private static final long RETRIES_PER_SECOND = 10;

    private static final long ALWAYS_AFFORDABLE_NANOS = 20 * SECOND;

    /// Just before a timer, just after it, and after some repetitions.
    private static final List<Integer> PERCENTS_OF_TIMER =
            List.of(85, 105, 105, 150, 210, 320, 530);

    /// For a try with many faults: as long as the programs' own polling lets a search afford.
    public static TimeScale usual(Collection<Long> timers, Calibration calibration) {
        return new TimeScale(
                List.copyOf(timers),
                BRIEF_NANOS,
                Math.max(
                        ALWAYS_AFFORDABLE_NANOS,
                        WAKE_UPS_PER_WAIT
                                * SECOND
                                / (calibration.wakeUpsPerSecond() + RETRIES_PER_SECOND)));
    }

    /// For a try with few faults: from the end of this scale to a multiple of it, and an hour at most.
    public TimeScale beyond(int factor) {
        return new TimeScale(timers, maxNanos, Math.min(HOUR, factor * maxNanos));
    }

    public TimeScale atMost(long nanos) {
        return new TimeScale(timers, Math.min(minNanos, nanos), Math.min(maxNanos, nanos));
    }

    boolean includesBriefFaults() {
        return minNanos <= BRIEF_NANOS;
    }

    long drawLong(Rng rng) {
        return rng.between(maxNanos / 2, maxNanos);
    }

    /// Often near the maximum: that outlasts every shorter lease, even one that is only a number in a database.
    long draw(Rng rng) {
        if (rng.percent(Weights.LONGEST_DURATION_PERCENT)) {
            return drawLong(rng);
        }
        List<Long> near =
                timers.stream()
                        .flatMap(timer ->
                                PERCENTS_OF_TIMER.stream().map(percent -> timer / 100 * percent))
                        .filter(nanos -> nanos >= minNanos && nanos <= maxNanos)
                        .toList();
        if (near.isEmpty() || !rng.percent(Weights.AROUND_TIMER_PERCENT)) {
            return rng.logBetween(minNanos, maxNanos);
        }
        // Retries with a back-off have many short timers, which would crowd out the long ones.
        long first = rng.oneOf(near);
        long nanos = Math.max(first, rng.oneOf(near));
        return rng.between(nanos, Math.min(maxNanos, nanos + nanos / 10));
    }
}
