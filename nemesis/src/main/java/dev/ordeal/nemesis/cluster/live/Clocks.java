package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.system.ClockReading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Sets the wall clocks of real nodes wrong, not their monotonic ones. A clock with another speed is set again every few milliseconds. For
/// a node that is down, this takes effect at its next start. Everything except [#allRight] runs on the thread of the executor.
final class Clocks {
    private static final long TICK_MILLIS = 5;

    /// Each clock is set back by this much as a test. Back, because leases that began before are then over.
    private static final long TRIAL_NANOS = TimeUnit.HOURS.toNanos(1);

    private static final long TRIAL_TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ScheduledExecutorService thread;
    private final LongSupplier time;
    private final Dial dial;
    private final Map<Injection.ClockSkew, Long> struck = new LinkedHashMap<>();
    private @Nullable Future<?> ticking;

    interface Dial {
        void set(NodeId node, long aheadNanos, double rate) throws IOException;
    }

    interface Reader {
        ClockReading read(NodeId node) throws IOException;
    }

    /// @param time in nanoseconds
    Clocks(ScheduledExecutorService thread, LongSupplier time, Dial dial) {
        this.thread = thread;
        this.time = time;
        this.dial = dial;
    }

    /// Prepares the clocks before the nodes start for the first time.
    void allRight(Collection<NodeId> nodes) {
        nodes.forEach(node -> set(node, 0, 1));
    }

    /// Checks that the clocks of these nodes can be set. They must be right.
    void tryOut(List<NodeId> nodes, Reader reader) {
        for (NodeId node : nodes) {
            try {
                ClockReading before = reader.read(node);
                set(node, -TRIAL_NANOS, 1);
                long moved = reader.read(node).wallGainedNanos(before);
                set(node, 0, 1);
                long left = reader.read(node).wallGainedNanos(before);
                if (Math.abs(moved + TRIAL_NANOS) > TRIAL_TOLERANCE_NANOS
                        || Math.abs(left) > TRIAL_TOLERANCE_NANOS) {
                    throw new ClusterException(
                            String.format(
                                    Locale.ROOT,
                                    "libfaketime does not set %s's wall clock alone (told to be an hour behind it was ahead by %.3f s, and then by %.3f s): install version 0.9.10, or leave clock faults out",
                                    node,
                                    moved / 1e9,
                                    left / 1e9));
                }
            } catch (IOException e) {
                throw new ClusterException(
                        node + " does not report its clock: " + e.getMessage(), e);
            }
        }
    }

    void strike(Injection.ClockSkew injection) {
        struck.put(injection, time.getAsLong());
        tick();
        if (ticking == null) {
            ticking =
                    thread.scheduleWithFixedDelay(
                            this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    void heal(Injection.ClockSkew injection) {
        if (struck.remove(injection) == null) {
            return;
        }
        if (struck.isEmpty() && ticking != null) {
            ticking.cancel(false);
            ticking = null;
        }
        // If another injection sets the same clock, the next tick applies it.
        allRight(injection.nodes());
    }

    private void tick() {
        Map<NodeId, Double> rates = new TreeMap<>();
        struck.keySet().forEach(skew -> skew.nodes().forEach(node -> rates.put(node, skew.rate())));
        aheadNanos(struck, time.getAsLong())
                .forEach((node, ahead) -> set(node, ahead, rates.getOrDefault(node, 1.0)));
    }

    /// The offset of each wrong clock, from its newest injection.
    static Map<NodeId, Long> aheadNanos(Map<Injection.ClockSkew, Long> struck, long now) {
        Map<NodeId, Long> ahead = new TreeMap<>();
        struck.forEach((injection, since) ->
                injection
                        .nodes()
                        .forEach(node -> ahead.put(node, injection.aheadNanos(now - since))));
        return ahead;
    }

    private void set(NodeId node, long aheadNanos, double rate) {
        try {
            dial.set(node, aheadNanos, rate);
        } catch (IOException e) {
            throw new UncheckedIOException("the clock of " + node + " cannot be set", e);
        }
    }
}
