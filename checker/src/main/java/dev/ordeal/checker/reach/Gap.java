package dev.ordeal.checker.reach;

import dev.ordeal.checker.api.Internal;
import org.jspecify.annotations.Nullable;

/// Something that a run has not reached.
///
/// @param fault the entry of `--faults` of which no strike counts; null if the gap concerns the whole run
@Internal
public record Gap(Cause cause, String sentence, @Nullable RequestedFault fault) {
    /// In the order in which a strike has to pass them.
    public enum Cause {
        /// No strike was injected, or the system did not feel it. Another strike may do.
        NOT_FELT,

        /// The clients got too few answers. The system may only need more time to recover.
        NOT_OBSERVED,

        /// The clients get hardly any answers from a healthy cluster. A longer run is unlikely to help.
        UNRESPONSIVE
    }

    Gap(Cause cause, String sentence) {
        this(cause, sentence, null);
    }
}
