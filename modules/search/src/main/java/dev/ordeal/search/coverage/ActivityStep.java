package dev.ordeal.search.coverage;

import java.io.Serializable;

/// One event in an activity of a store. A journal stores these components.
///
/// @param event its kind, as a trigger names it
/// @param nth which event of that kind it is, counted from 1 since the activity [began][Activity#computeBeginNanos]
public record ActivityStep(Activity activity, String event, int nth) implements Serializable {
    /// `"fsync wal" no. 2 of an election`
    public String words() {
        return "\"%s\"%s of %s".formatted(event, nth == 1 ? "" : " no. " + nth, activity.words());
    }
}
