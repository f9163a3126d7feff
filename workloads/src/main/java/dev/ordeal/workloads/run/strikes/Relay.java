package dev.ordeal.workloads.run.strikes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.fault.Trigger;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.workloads.run.control.LoadTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Carries out the strikes [in a relay][Trigger#inRelay], leg by leg.
final class Relay {
    /// What it needs of [Strikes].
    interface Striker {
        /// Completes when the strike was lifted: after its time, or when `relief` completes.
        CompletableFuture<?> strike(Strike strike, NodeId node, CompletableFuture<Void> relief);
    }

    /// A leg that has come.
    ///
    /// @param lateNanos from its planned time to the scheduler's time at which it came
    /// @param ends when its strike at each node is over
    private record Leg(long lateNanos, Map<NodeId, Long> ends, CompletableFuture<Void> relief) {
        long endNanos() {
            return ends.values().stream().max(Long::compare).orElse(Long.MAX_VALUE);
        }
    }

    private final Cluster cluster;
    private final ArmedTriggers triggers;
    private final LoadTime load;
    private final Striker striker;
    private final List<CompletableFuture<?>> lifted = new ArrayList<>();

    Relay(Cluster cluster, ArmedTriggers triggers, LoadTime load, Striker striker) {
        this.cluster = cluster;
        this.triggers = triggers;
        this.load = load;
        this.striker = striker;
    }

    /// Completes when all that have come are lifted.
    ///
    /// @param originNanos the time of the scheduler at which the load began
    CompletableFuture<Void> run(List<Strike> strikes, long originNanos) {
        CompletableFuture<Leg> last =
                CompletableFuture.completedFuture(
                        new Leg(originNanos, Map.of(), new CompletableFuture<>()));
        for (List<Strike> leg :
                strikes.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Strike::atNanos, TreeMap::new, Collectors.toList()))
                        .values()) {
            last =
                    last.thenCompose(before ->
                            await(leg.getFirst(), before)
                                    .thenCompose(node -> begin(leg, node, before)));
        }
        return last.thenCompose(leg -> allOf(lifted));
    }

    private CompletableFuture<Optional<NodeId>> await(Strike first, Leg before) {
        return triggers.awaitReached(
                trigger(first),
                first.atNanos() + before.lateNanos,
                before.ends.isEmpty() ? load.over() : load.waitUntil(before.endNanos()));
    }

    private CompletableFuture<Leg> begin(List<Strike> leg, Optional<NodeId> reached, Leg before) {
        if (load.isOver()) {
            return CompletableFuture.completedFuture(before);
        }
        List<NodeId> victims = victims(leg.getFirst(), reached, before);
        long cameNanos = load.nanos();
        Map<NodeId, Long> ends = new TreeMap<>();
        CompletableFuture<Void> relief = new CompletableFuture<>();
        List<CompletableFuture<?>> begun = new ArrayList<>();
        for (int i = 0; i < Math.min(leg.size(), victims.size()); i++) {
            NodeId node = victims.get(i);
            long delay = reached.isEmpty() ? 0 : trigger(leg.get(i)).delayNanos();
            Strike strike = reached.isEmpty() ? leg.get(i).triggeredBy(null) : leg.get(i);
            ends.put(node, cameNanos + delay + strike.durationNanos());
            begun.add(
                    load.waitFor(delay)
                            .thenRun(() -> lifted.add(striker.strike(strike, node, relief))));
        }
        return allOf(begun)
                .thenApply(all -> {
                    before.relief.complete(null);
                    return new Leg(load.nanos() - leg.getFirst().atNanos(), ends, relief);
                });
    }

    /// The node at the event, then those that are free, then the others. A relay at the events of a service stays in it.
    private List<NodeId> victims(Strike first, Optional<NodeId> reached, Leg before) {
        NodeId only = trigger(first).node();
        List<NodeId> nodes =
                new ArrayList<>(
                        only == null || cluster.nodes().contains(only)
                                ? cluster.nodes()
                                : Service.nodesNamed(only.name(), cluster.nodes()));
        Collections.shuffle(nodes, new SplittableRandom(first.choice()));
        long nanos = Math.min(load.nanos(), before.endNanos());
        nodes.sort(
                Comparator.comparing((NodeId node) -> !reached.equals(Optional.of(node)))
                        .thenComparing(node -> before.ends.getOrDefault(node, 0L) >= nanos));
        return nodes;
    }

    private static Trigger trigger(Strike strike) {
        return Objects.requireNonNull(strike.trigger());
    }

    private static CompletableFuture<Void> allOf(List<CompletableFuture<?>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new));
    }
}
