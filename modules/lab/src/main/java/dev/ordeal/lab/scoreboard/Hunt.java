package dev.ordeal.lab.scoreboard;

import dev.ordeal.lab.bug.Bug;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Searches for a violation of our own service, on one kind of cluster.
public interface Hunt {
    /// Searches until it finds a violation or the budget is over. Then it still judges the current run.
    ///
    /// @param bug the planted bug or the slow variant in every node; null: none
    /// @param planted whether `bug` is a bug, so that a violation is expected
    /// @param before an earlier result for this bug, whose seed is tried first; null: none
    Row hunt(@Nullable Bug bug, boolean planted, Duration budget, @Nullable Row before)
            throws InterruptedException;
}
