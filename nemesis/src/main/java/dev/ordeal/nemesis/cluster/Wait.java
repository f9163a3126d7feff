package dev.ordeal.nemesis.cluster;

import static dev.ordeal.checker.history.Nanos.SECOND;

/// Something that a run waits for, as its progress line names it. All times are those of the [Scheduler].
///
/// @param what follows the words "waiting for"
/// @param untilNanos when the run stops waiting; [#NO_LIMIT] if that is not known
/// @param extendedUntilNanos the same if starting nodes keep writing files
public record Wait(String what, long sinceNanos, long untilNanos, long extendedUntilNanos) {
    public static final long NO_LIMIT = Long.MAX_VALUE;

    public Wait(String what, long sinceNanos, long untilNanos) {
        this(what, sinceNanos, untilNanos, untilNanos);
    }

    /// Returns words such as `waiting for a failover (at most 38 s more)`. A limit that has passed is left out.
    public String describe(long nowNanos) {
        if (untilNanos == NO_LIMIT || untilNanos <= nowNanos) {
            return "waiting for " + what;
        }
        String extension =
                extendedUntilNanos > untilNanos
                        ? ", or %s while the nodes write files"
                                .formatted(formatTime(extendedUntilNanos - nowNanos))
                        : "";
        return "waiting for %s (at most %s more%s)"
                .formatted(what, formatTime(untilNanos - nowNanos), extension);
    }

    /// Formats a time for a reader who waits. It is rounded up to seconds, and to minutes if it is longer than two of them.
    public static String formatTime(long nanos) {
        long seconds = Math.ceilDiv(nanos, SECOND);
        return seconds <= 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
    }
}
