package dev.ordeal.checker.linear;

import dev.ordeal.checker.bounds.Exhausted;
import org.jspecify.annotations.Nullable;

/// A search of one part that can pause, so that several can take [Turns].
interface Resumable {
    /// Goes on until its [work][#work] has reached a limit.
    ///
    /// @return null if it has paused; [Decision.Unfit] if it gives up
    /// @throws Exhausted if its budget is used up
    @Nullable Decision resume(long workLimit);

    /// The [work][Transitions#work] that it has done.
    long work();

    /// The rank of the first return that it has not explained in any order; -1 if it does not look for orders.
    int furthestRank();

    /// The longest order that it has found.
    Decision.Progress progress();

    /// Runs without a pause.
    default Decision finish() {
        try {
            Decision decision = null;
            while (decision == null) {
                decision = resume(Long.MAX_VALUE);
            }
            return decision;
        } catch (Exhausted e) {
            return new Decision.Open(e.why(), progress());
        }
    }
}
