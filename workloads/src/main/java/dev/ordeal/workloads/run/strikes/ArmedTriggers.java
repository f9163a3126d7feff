package dev.ordeal.workloads.run.strikes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Trigger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The events for which the strikes of a run wait.
public final class ArmedTriggers {
    private record Awaited(Trigger trigger, long fromNanos) {}

    private final Cluster cluster;
    private final CompletableFuture<Void> over;
    private final Map<Awaited, CompletableFuture<Optional<NodeId>>> armed = new HashMap<>();

    /// @param over completes at the end of the load
    public ArmedTriggers(Cluster cluster, CompletableFuture<Void> over) {
        this.cluster = cluster;
        this.over = over;
    }

    /// Completes with the node that has reached the event, while it is held there; empty if the load was over first.
    CompletableFuture<Optional<NodeId>> awaitReached(Trigger trigger, long fromNanos) {
        return armed.computeIfAbsent(
                new Awaited(trigger.undelayed(), fromNanos),
                awaited -> awaitReached(trigger, fromNanos, over));
    }

    /// Waits for the event on behalf of one caller, who gives up when `bound` completes.
    public CompletableFuture<Optional<NodeId>> awaitReached(
            Trigger trigger, long fromNanos, CompletableFuture<?> bound) {
        CompletableFuture<Optional<NodeId>> reached = new CompletableFuture<>();
        Cancellable breakpoint =
                cluster.arm(
                        trigger.undelayed(),
                        fromNanos,
                        node -> reached.complete(Optional.of(node)));
        var _ =
                bound.thenRun(() -> {
                    breakpoint.cancel();
                    reached.complete(Optional.empty());
                });
        return reached;
    }
}
