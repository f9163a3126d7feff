package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.fault.Strike;
import java.util.concurrent.CompletableFuture;

/// Decides whether a strike must wait for others, and whether it is too late for it. The defaults run every strike as planned.
public interface StrikeOrder {
    StrikeOrder AS_PLANNED = new StrikeOrder() {};

    /// Completes when the strikes that go before this one are over.
    default CompletableFuture<Void> awaitEarlier(Strike strike) {
        return completedFuture(null);
    }

    /// Whether the strike is dropped if it is due now.
    default boolean drops(Strike strike) {
        return false;
    }

    /// Notes that a strike was lifted or skipped.
    default void noteOver(Strike strike) {}
}
