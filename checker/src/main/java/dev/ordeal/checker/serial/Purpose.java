package dev.ordeal.checker.serial;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What an episode is to the serial check. In all but references, the last two requests are the pair, and earlier ones prepare it.
public enum Purpose {
    /// Is not judged. The first request of a kind often creates tables and fills caches.
    WARM_UP,

    /// Requests one after the other. They show what is correct, and equal references show what is noise.
    REFERENCE,

    /// One request is held, and the other overtakes it.
    RACE,

    /// One request meets a fault, and is sent again after recovery.
    RETRY,

    /// Requests one after the other that are judged like a race or a retry. If they fail, the comparison cannot be trusted.
    CONTROL,

    /// Reads the key of an earlier episode again, after late work had its time.
    LATE_READS;

    /// The labels of the episodes that test a pair.
    public static final Set<String> TEST_LABELS = Set.of(RACE.label(), RETRY.label());

    /// The label of such an episode in plans and histories.
    public String label() {
        return "serial " + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Purpose> ofLabel(String label) {
        return Stream.of(values()).filter(purpose -> purpose.label().equals(label)).findFirst();
    }
}
