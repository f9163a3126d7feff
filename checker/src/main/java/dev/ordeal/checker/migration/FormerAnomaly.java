package dev.ordeal.checker.migration;

import java.util.List;

/// What releases up to 0.7.0 considered when they named the violation of one key of a user's model. Stored bug ids have that name.
///
/// @param isUncertain whether a stale read came from a node that went on to accept changes, and no later read saw the missed state
/// @param showsLag whether a later read saw the state that a stale read had missed
public record FormerAnomaly(String name, boolean isUncertain, boolean showsLag) {
    private static final String STALE_READ = "stale read";
    private static final String LOST_WRITE = "lost write";

    /// Finds the name in stored ids. They count the stale reads of all keys as lost writes if one key has lost a write, or none has
    /// shown lag.
    public String findStoredName(List<FormerAnomaly> ofAllKeys) {
        boolean hasLoss =
                ofAllKeys.stream().anyMatch(anomaly -> anomaly.name.equals(LOST_WRITE))
                        || (ofAllKeys.stream().anyMatch(FormerAnomaly::isUncertain)
                                && ofAllKeys.stream().noneMatch(FormerAnomaly::showsLag));
        return hasLoss && name.equals(STALE_READ) ? LOST_WRITE : name;
    }
}
