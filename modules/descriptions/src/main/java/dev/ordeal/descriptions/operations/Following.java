package dev.ordeal.descriptions.operations;

import org.jspecify.annotations.Nullable;

/// The further requests that a described one may lead to. Each kind has a bound.
///
/// @param redirects how many are followed
/// @param pages null: the response is the whole result
/// @param polling null: the first response counts
public record Following(int redirects, @Nullable Pages pages, @Nullable Polling polling) {
    public static final Following NONE = new Following(0, null, null);

    /// An upper bound for the time of one copy of a step.
    int maxTimeouts() {
        // One more page is read to find the end, and the first may be read again.
        long ofAttempt = (redirects + 1L) * (pages == null ? 1 : pages.max() + 2);
        return (int)
                Math.min(1_000_000, polling == null ? ofAttempt : polling.maxTimeouts(ofAttempt));
    }
}
