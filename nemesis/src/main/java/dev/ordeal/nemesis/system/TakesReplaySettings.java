package dev.ordeal.nemesis.system;

import dev.ordeal.checker.api.Internal;
import java.util.Set;

/// A system whose clients or queries depend on the [ReplaySetting]s of a plan.
@Internal
public interface TakesReplaySettings {
    /// Returns the system to use instead of this one for a plan with these settings. It may change this one, so call it only on the
    /// instance that [Systems#named] has made for that run.
    TestedSystem withReplaySettings(Set<ReplaySetting> settings);
}
