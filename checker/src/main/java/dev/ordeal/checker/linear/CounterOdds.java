package dev.ordeal.checker.linear;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/// Rates the prefixes of a [CounterBeam]. It assumes that an operation takes effect at a random moment of its interval, and estimates the
/// current time from the number of additions. The score of a prefix is the sum of the weights of its operations, which are logarithms of
/// odds. They only decide what is tried first.
final class CounterOdds {
    /// The error of the estimated time, in levels.
    private static final double TIME_ERROR = 3;

    /// Measured corrections to the weight of an addition, and to that of an answer if the counter only grows.
    private static final double TIME_FACTOR = 1.2;

    private static final double ANSWER_FACTOR = 1.2;

    private final CounterOps ops;
    private final Deadlines deadlines;
    private final int latency;

    /// The middles of the intervals of the required additions, as levels in ascending order.
    private final double[] middles;

    private final double meanAmount;

    /// The observers whose answer is not that of an earlier, overlapping one. Only these speak for a prefix.
    private final BitSet informative = new BitSet();

    /// By operation: its weight, and the time for which that was computed.
    private final double[] weights;

    private final double[] weighedAt;
    private double now;

    CounterOdds(Part part, CounterOps ops, Deadlines deadlines) {
        this.ops = ops;
        this.deadlines = deadlines;
        latency = deadlines.computeMeanLength();
        int[] additions =
                IntStream.range(0, part.size())
                        .filter(i -> part.required(i) && ops.amount(i) != 0)
                        .toArray();
        middles =
                Arrays.stream(additions)
                        .mapToDouble(i -> (deadlines.firstLevelOf(i) + deadlines.levelOf(i)) / 2.0)
                        .sorted()
                        .toArray();
        meanAmount =
                Arrays.stream(additions)
                        .mapToDouble(i -> Math.abs(ops.amount(i)))
                        .average()
                        .orElse(1);
        weights = new double[part.size()];
        weighedAt = new double[part.size()];
        Arrays.fill(weighedAt, -1);
        Map<Long, Integer> lastSeen = new HashMap<>();
        for (int level = 0; level < deadlines.count(); level++) {
            int due = deadlines.due(level);
            int since = ops.onlyGrows() ? 0 : deadlines.firstLevelOf(due);
            if (ops.isObserver(due) && lastSeen.getOrDefault(ops.countBefore(due), -1) < since) {
                informative.set(due);
                lastSeen.put(ops.countBefore(due), level);
            }
        }
    }

    /// The mean number of additions that take effect during one operation.
    double additionsPerLatency() {
        return latency * (middles.length + 1.0) / (deadlines.count() + 1);
    }

    /// Sets the time to that at which so many required additions have probably taken effect.
    void advanceTo(int additions) {
        now = middles.length == 0 ? 0 : middles[Math.min(additions, middles.length - 1)];
    }

    /// How much it speaks for a prefix that it contains this required operation now.
    double weigh(int operation) {
        if (weighedAt[operation] != now) {
            weighedAt[operation] = now;
            weights[operation] = computeWeight(operation);
        }
        return weights[operation];
    }

    private double computeWeight(int operation) {
        double past = keepPositive(now - deadlines.firstLevelOf(operation) + 0.5);
        double left = keepPositive(deadlines.levelOf(operation) - now + 0.5);
        double weight = ops.amount(operation) == 0 ? 0 : TIME_FACTOR * StrictMath.log(past / left);
        if (!informative.get(operation)) {
            return weight;
        }
        if (ops.onlyGrows()) {
            // Additions pass a given count by chance once in so many times.
            return weight + ANSWER_FACTOR * StrictMath.log(meanAmount);
        }
        double likelyCounts = meanAmount * Math.sqrt(latency / 2.0);
        double chancesLeft = left / latency * additionsPerLatency();
        return weight + StrictMath.log1p(likelyCounts / chancesLeft);
    }

    /// A smooth maximum of a number of levels and zero.
    private static double keepPositive(double levels) {
        return (levels + Math.sqrt(levels * levels + TIME_ERROR * TIME_ERROR)) / 2;
    }

    /// The time since the invocation of an operation, in mean latencies.
    double computeAge(int operation) {
        return Math.max(0, now - deadlines.firstLevelOf(operation)) / latency;
    }
}
