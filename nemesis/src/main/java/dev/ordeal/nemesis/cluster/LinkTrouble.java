package dev.ordeal.nemesis.cluster;

import static dev.ordeal.checker.history.Nanos.MILLI;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Combines all injections in force into the impairment of real links. Each is strong enough for a probe to detect it.
///
/// @param lost the share of each link's packets that is lost
/// @param reordered the links on which each packet arrives twice, and in another order
/// @param repeated the share of the clients' requests that is repeated
/// @param reset the share of the requests to each node that is answered by a reset
/// @param unreachable the links that report "no route to host" while they are cut
public record LinkTrouble(
        Map<Link, Long> lateNanos,
        Map<Link, Double> lost,
        Set<Link> reordered,
        Map<Link, Long> bytesPerSecond,
        double repeated,
        Map<NodeId, Double> reset,
        Set<Link> unreachable) {
    /// The weakest form of each impairment.
    private static final long MIN_SLOW_NANOS = 20 * MILLI;

    private static final double MIN_REPEATED = 0.2;

    /// A share of packets. A connection that loses half of them carries almost nothing.
    private static final double MIN_LOST = 0.15;

    private static final double MAX_LOST = 0.4;

    /// A share of what arrives at a node. Each breaks a connection, on which other requests may be underway.
    private static final double MIN_RESET = 0.03;

    private static final double MAX_RESET = 0.1;

    private static final long MAX_BYTES_PER_SECOND = 4_000;

    private static final long MIN_BYTES_PER_SECOND = 1_000;
    private static final long MIN_FLAP_NANOS = 100 * MILLI;

    public static LinkTrouble of(Collection<Injection> injections) {
        Map<Link, Long> late = new TreeMap<>();
        Map<Link, Double> lost = new TreeMap<>();
        Set<Link> reordered = new TreeSet<>();
        Map<Link, Long> carried = new TreeMap<>();
        Map<NodeId, Double> reset = new TreeMap<>();
        double repeated = 0;
        Set<Link> unreachable = new TreeSet<>();
        for (Injection injection : injections) {
            if (injection instanceof Injection.Unreachable(var links)) {
                unreachable.addAll(links);
            } else if (injection instanceof Injection.Sized sized && sized.lost() > 0) {
                sized.links().forEach(it -> lost.merge(it, sized.lost(), Math::max));
            } else if (injection instanceof Injection.Sized sized) {
                sized.links().forEach(it -> late.merge(it, sized.delayNanos(), Math::max));
            }
            if (injection instanceof Injection.Impaired(var impairment, int strength, var links)) {
                long nanos = (long) between(MIN_SLOW_NANOS, Injection.Impaired.MAX_NANOS, strength);
                double share = between(MIN_LOST, MAX_LOST, strength);
                long bytes = (long) between(MAX_BYTES_PER_SECOND, MIN_BYTES_PER_SECOND, strength);
                double part = between(MIN_REPEATED, Injection.Impaired.MAX_REPEATED, strength);
                double broken = between(MIN_RESET, MAX_RESET, strength);
                switch (impairment) {
                    case SLOW, SLOW_LINK -> links.forEach(it -> late.merge(it, nanos, Math::max));
                    case DUPLICATE -> repeated = Math.max(repeated, part);
                    case FLAPPING -> {} // cut and opened
                    case LOSSY -> links.forEach(it -> lost.merge(it, share, Math::max));
                    case THROTTLED -> links.forEach(it -> carried.merge(it, bytes, Math::min));
                    case REORDER -> reordered.addAll(links);
                    case RESET ->
                            injection.touched().forEach(it -> reset.merge(it, broken, Math::max));
                }
            }
        }
        return new LinkTrouble(late, lost, reordered, carried, repeated, reset, unreachable);
    }

    /// The delay that an injection of this strength adds.
    public static long lateNanos(Injection.Impaired slow) {
        return (long) between(MIN_SLOW_NANOS, Injection.Impaired.MAX_NANOS, slow.strength());
    }

    public static long flapNanos(Injection.Impaired flapping) {
        return (long)
                between(MIN_FLAP_NANOS, Injection.Impaired.MAX_FLAP_NANOS, flapping.strength());
    }

    public long lateNanos(Link link) {
        return lateNanos.getOrDefault(link, 0L);
    }

    public long roundNanos(Link link) {
        return lateNanos(link) + lateNanos(link.reverse());
    }

    /// The links whose packets do not take the direct way, because they are delayed or reordered.
    public Set<Link> detoured() {
        Set<Link> detoured = new TreeSet<>(reordered);
        detoured.addAll(lateNanos.keySet());
        return detoured;
    }

    private static double between(double least, double most, int percent) {
        return least + (most - least) * percent / 100;
    }
}
