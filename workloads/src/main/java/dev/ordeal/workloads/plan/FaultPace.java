package dev.ordeal.workloads.plan;

import static dev.ordeal.checker.history.Nanos.MILLI;

import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Scales the duration of strikes and the gaps between them.
///
/// @param apart the gap between two strikes, as a multiple of the usual one
/// @param inTurn whether foreground strikes hit one node after the other instead of random ones
/// @param chosen the durations that the user chose instead; null: the usual ones, scaled
public record FaultPace(double lasting, double apart, boolean inTurn, @Nullable Chosen chosen) {
    public static final FaultPace USUAL = new FaultPace(1, 1);

    /// A planned gap of at least this length is meant for the cluster to recover: in real time, the next strike waits for that.
    public static final long RECOVERY_GAP_NANOS = 750 * MILLI;

    public FaultPace {
        if (!(lasting > 0 && apart > 0)) {
            throw new IllegalArgumentException(
                    "both factors of the fault pace must be positive, but are %s (duration) and %s (gap)"
                            .formatted(lasting, apart));
        }
    }

    /// About how long each strike lasts, and the gap before the next one.
    public record Chosen(Duration lasting, Duration gap) {
        public Chosen {
            if (lasting.isNegative() || lasting.isZero() || gap.isNegative()) {
                throw new IllegalArgumentException(
                        "a fault must last longer than 0, and the gap must not be negative");
            }
        }
    }

    public static FaultPace of(Duration lasting, Duration gap) {
        return new FaultPace(1, 1, false, new Chosen(lasting, gap));
    }

    public FaultPace(double lasting, double apart, boolean inTurn) {
        this(lasting, apart, inTurn, null);
    }

    /// Draws the duration of a strike that usually takes from `low` to `high` milliseconds.
    long lastingNanos(RandomGenerator random, long low, long high) {
        return chosen == null
                ? (long) (lasting * random.nextLong(low, high + 1) * MILLI)
                : about(random, chosen.lasting());
    }

    long gapNanos(RandomGenerator random) {
        return chosen == null
                ? (long) (apart * random.nextLong(150, 701) * MILLI)
                : about(random, chosen.gap());
    }

    /// Three quarters to five quarters of the duration, so that faults do not keep step with the system's own timers.
    private static long about(RandomGenerator random, Duration duration) {
        return (long) (duration.toNanos() * random.nextDouble(0.75, 1.25));
    }

    public FaultPace(double lasting, double apart) {
        this(lasting, apart, false);
    }
}
