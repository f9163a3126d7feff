package dev.ordeal.search.strategy;

import dev.ordeal.checker.history.Nanos;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.search.Rng;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.RunSpec;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A part of a try's load, for which strikes are drawn.
///
/// @param spec of the try, with the faults that may strike
/// @param electionNanos how long this system takes to replace a leader: the unit of all durations
/// @param pace the user's; null: there is none
/// @param replicas the nodes that form quorums; null: none do
public record Window(
        RunSpec spec,
        long fromNanos,
        long toNanos,
        long electionNanos,
        Timing timing,
        @Nullable FaultPace pace,
        EventCatalog events,
        Rng rng,
        @Nullable Service replicas) {
    public static final long MILLI = Nanos.MILLI;
    public static final long SECOND = Nanos.SECOND;

    /// A window for a system whose nodes are all replicas.
    public Window(
            RunSpec spec,
            long fromNanos,
            long toNanos,
            long electionNanos,
            Timing timing,
            @Nullable FaultPace pace,
            EventCatalog events,
            Rng rng) {
        this(
                spec,
                fromNanos,
                toNanos,
                electionNanos,
                timing,
                pace,
                events,
                rng,
                new Service("", spec.services().nodes(), List.of()));
    }

    public Window narrowed(List<Fault> faults, @Nullable Service onlyReplicas) {
        return new Window(
                spec.with(faults),
                fromNanos,
                toNanos,
                electionNanos,
                timing,
                pace,
                events,
                rng,
                onlyReplicas);
    }

    /// How long a message, an fsync and the answer take.
    long roundTripNanos() {
        return 2 * timing.latencyNanos() + timing.syncNanos();
    }

    /// How many nodes can be away while a majority is left.
    int minority() {
        return replicas == null ? 0 : (replicas.nodes().size() - 1) / 2;
    }

    public long lengthNanos() {
        return toNanos - fromNanos;
    }

    List<Fault> faults(Predicate<Fault> wanted) {
        return spec.faults().stream().filter(wanted).toList();
    }

    List<Fault> faultsOfOne(List<String> kinds) {
        return faults(kinds, EventRule::hitsOne);
    }

    /// Those of these kinds, as often as their kind is named.
    List<Fault> faults(List<String> kinds, Predicate<Fault> wanted) {
        return kinds.stream()
                .flatMap(kind -> faults(wanted).stream().filter(fault -> fault.kind().equals(kind)))
                .toList();
    }

    /// From a millisecond to several elections. At least half of all are [#noticeable].
    long anyDuration() {
        return rng.percent(Weights.NOTICEABLE_DURATION_PERCENT)
                ? noticeable()
                : rng.logBetween(MILLI, 4 * electionNanos);
    }

    /// A duration after which other nodes may act.
    long noticeable() {
        return rng.logBetween(electionNanos / 2, 4 * electionNanos);
    }

    /// Half of it or more.
    Window part() {
        long length = rng.between(lengthNanos() / 2, lengthNanos());
        long from = rng.between(fromNanos, toNanos - length);
        return new Window(
                spec, from, from + length, electionNanos, timing, pace, events, rng, replicas);
    }

    long anyTime() {
        return rng.between(fromNanos, toNanos);
    }

    Strike strike(long atNanos, long durationNanos, Fault fault) {
        long lasting =
                pace == null || pace.chosen() == null
                        ? durationNanos
                        : pace.chosen().lasting().toNanos();
        return new Strike(0, atNanos, lasting, fault, rng.seed());
    }
}
