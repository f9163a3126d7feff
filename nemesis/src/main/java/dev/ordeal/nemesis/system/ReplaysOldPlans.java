package dev.ordeal.nemesis.system;

import dev.ordeal.checker.api.Internal;

/// A system that must behave as in an earlier release when a plan of that release is replayed.
@Internal
public interface ReplaysOldPlans {
    /// Returns the system to use instead of this one, for a plan that was first stored in this version of `plan.json`.
    TestedSystem forPlanVersion(int version);
}
