package dev.ordeal.workloads.run.strikes;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Extension;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Gives strikes their probes. The defaults are those of a plan without any.
public interface StrikeProber {
    StrikeProber NONE = new StrikeProber() {};

    /// Completes when a strike that is due may choose its nodes. A held one first waits for the earlier strikes and their probes, which may have changed
    /// the leader.
    default CompletableFuture<Void> awaitTurn(Strike strike) {
        return CompletableFuture.completedFuture(null);
    }

    /// Returns the course that a strike takes in place of the drawn one.
    default Course aim(Strike strike, Course drawn, Optional<NodeId> leader) {
        return drawn;
    }

    /// Returns the probe for a strike that is about to begin.
    default StrikeProbe attachTo(Strike strike, Course course, Optional<NodeId> leader) {
        return StrikeProbe.NONE;
    }

    /// Notes that a strike was lifted or skipped.
    default void noteOver(Strike strike) {}

    /// Whether the load must go on, because a planned strike that waits for its probe is not over.
    default boolean awaitsHeldStrikes() {
        return false;
    }

    /// Lets the strikes that an extension has added to the plan wait for their probes.
    default void hold(Extension extension, List<Strike> added) {}
}
