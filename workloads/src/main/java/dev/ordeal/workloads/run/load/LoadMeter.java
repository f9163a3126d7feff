package dev.ordeal.workloads.run.load;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.workloads.run.clients.Retries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Measures how well a system keeps up with its load. It goes by the delay of operations beyond the fastest one of their
/// kind, so that a system which is slow at any rate does not count as overloaded.
final class LoadMeter {
    private static final int MIN_SAMPLES = 5;

    /// With a long timeout, delays are measured against this time instead.
    private static final long MAX_SLACK_NANOS = 2_000_000_000L;

    /// The limits of [Strain#LOW] and [Strain#HIGH]: the median delay, as a share of the time until the timeout.
    private static final double LOW_DELAY = 0.12;

    private static final double HIGH_DELAY = 0.5;

    enum Strain {
        LOW,
        HIGH,
        OVERLOAD
    }

    /// @param throughput the operations per second that ended before their timeout
    record Reading(Strain strain, double throughput) {}

    private record Route(NodeId node, String f) {}

    private final long timeoutNanos;
    private final Map<String, Long> fastestNanos = new HashMap<>();

    /// A timeout elsewhere says nothing about the load: that node may never answer that kind of operation.
    private final Set<Route> answeredRoutes = new HashSet<>();

    /// They are kept apart, because local reads stay fast while changes queue up.
    private final List<Double> delaysOfReads = new ArrayList<>();

    private final List<Double> delaysOfChanges = new ArrayList<>();

    private long sinceNanos;
    private int ended;
    private int skipped;

    LoadMeter(Duration timeout, long nowNanos) {
        this.timeoutNanos = timeout.toNanos();
        this.sinceNanos = nowNanos;
    }

    /// @param metFault whether a fault may explain a timeout
    void noteEnd(
            NodeId node,
            Operation operation,
            Completion completion,
            long tookNanos,
            boolean metFault) {
        Route route = new Route(node, operation.f());
        List<Double> delays = operation.reads() ? delaysOfReads : delaysOfChanges;
        if (Retries.isCertain(completion)) {
            answeredRoutes.add(route);
            long fastest = fastestNanos.merge(operation.f(), tookNanos, Math::min);
            long slack =
                    Math.min(MAX_SLACK_NANOS, Math.max(timeoutNanos / 2, timeoutNanos - fastest));
            delays.add((double) (tookNanos - fastest) / slack);
            ended++;
        } else if (tookNanos < 0.9 * timeoutNanos) {
            ended++;
        } else if (!metFault && answeredRoutes.contains(route)) {
            delays.add(1.0);
        }
    }

    /// No client was free for an operation, although no fault was in force.
    void noteSkipped() {
        skipped++;
    }

    /// Returns what it has seen since the last reading; empty while that is too little.
    Optional<Reading> read(long nowNanos) {
        if (delaysOfReads.size() + delaysOfChanges.size() < MIN_SAMPLES) {
            return Optional.empty();
        }
        Reading reading = new Reading(strain(), ended * 1e9 / (nowNanos - sinceNanos));
        delaysOfReads.clear();
        delaysOfChanges.clear();
        ended = 0;
        skipped = 0;
        sinceNanos = nowNanos;
        return Optional.of(reading);
    }

    private Strain strain() {
        double delay = Math.max(median(delaysOfReads), median(delaysOfChanges));
        if (delay > HIGH_DELAY || skipped > ended) {
            return Strain.OVERLOAD;
        }
        return delay > LOW_DELAY || 4 * skipped > ended ? Strain.HIGH : Strain.LOW;
    }

    private static double median(List<Double> delays) {
        return delays.size() <= MIN_SAMPLES / 2
                ? 0
                : delays.stream().sorted().toList().get((delays.size() - 1) / 2);
    }
}
