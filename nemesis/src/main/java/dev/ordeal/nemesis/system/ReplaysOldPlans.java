package dev.ordeal.nemesis.system;

import dev.ordeal.checker.api.Internal;

/// A system that must behave as in an earlier release when a plan of that release is replayed.
@Internal
public interface ReplaysOldPlans {
    /// Returns the system to use instead of this one, for a plan that was first stored in this version of `plan.json`.
    /// It may change this one, so call it only on the instance that [Systems#named] has made for that run.
    TestedSystem forPlanVersion(int version);
}
