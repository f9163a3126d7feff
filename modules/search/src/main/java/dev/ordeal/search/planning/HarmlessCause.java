package dev.ordeal.search.planning;

import dev.ordeal.checker.failure.Excuse;
import java.util.Arrays;

/// Why a try got no verdict although it hides no violation.
public enum HarmlessCause {
    /// A survey has a number of nodes with which the system does not start.
    UNSUPPORTED_SIZE(""),

    /// The try tested longer values or more keys than the system accepts.
    DATA_SIZE_REJECTED(Excuse.SIZE_REFUSED.words()),

    /// The faults let too few operations through.
    TOO_HARSH("too few operations succeeded"),

    /// The faults let no operation of some kind succeed, mostly no compare-and-set, and nothing else is missing.
    KIND_NEVER_SUCCEEDED("no operation of some kind succeeded"),

    /// The system's own timeouts are shorter than the drawn latencies.
    TOO_SLOW("it answered nothing with the drawn latencies and settings"),

    /// A try of the serial check passed no pair. The summary of that check says what became of them.
    SERIAL_STEP("the serial check was only preparing a later try");

    /// Its name in journals and summaries. This is part of their formats, and must not be reworded.
    public final String stored;

    HarmlessCause(String stored) {
        this.stored = stored;
    }

    /// An empty cause says nothing without the result of its try: see [Observation#hidesNoViolation].
    public static boolean includes(String cause) {
        return !cause.isEmpty()
                && Arrays.stream(values()).anyMatch(harmless -> harmless.stored.equals(cause));
    }
}
