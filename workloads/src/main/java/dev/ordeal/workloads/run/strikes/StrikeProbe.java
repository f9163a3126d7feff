package dev.ordeal.workloads.run.strikes;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.concurrent.CompletableFuture;

/// The operations that go with one strike. [Strikes] calls each method once, in this order, and goes on when its result completes.
public interface StrikeProbe {
    StrikeProbe NONE = new StrikeProbe() {};

    default CompletableFuture<Void> runBeforeStrike() {
        return completedFuture(null);
    }

    /// Called when the fault is in force. The strike does not wait for what this begins.
    default void beginDuringStrike() {}

    /// Called when the planned time of the strike is over.
    default CompletableFuture<Void> runBeforeLift() {
        return completedFuture(null);
    }

    default CompletableFuture<Void> runAfterLift() {
        return completedFuture(null);
    }
}
