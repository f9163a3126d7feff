package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import java.time.Duration;

/// The part of the [RunRules] that says how long a run waits. [Patience] derives the waits after healing from it.
///
/// @param startTimeout how long the nodes may take to start; they get more time while they make progress
/// @param settle a longer pause before the final reads, for a description that has no `settle`; zero: none
/// @param isImpatient whether the run waits for late work only as long as a run in real time; set while a plan is shrunk
public record Waits(Duration startTimeout, Duration settle, boolean isImpatient) {
    static final Waits DEFAULT = new Waits(ClusterSpec.START_TIMEOUT, Duration.ZERO, false);

    Waits withStartTimeout(Duration timeout) {
        return new Waits(timeout, settle, isImpatient);
    }

    Waits withSettle(Duration pause) {
        return new Waits(startTimeout, pause, isImpatient);
    }

    Waits withImpatience(boolean impatient) {
        return new Waits(startTimeout, settle, impatient);
    }
}
