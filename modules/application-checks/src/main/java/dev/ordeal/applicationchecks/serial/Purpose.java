package dev.ordeal.applicationchecks.serial;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an episode is to the serial check. A test ends with its pair or its single request, and earlier requests prepare it.
public enum Purpose {
    /// Is not judged. The first request of a kind often creates tables and fills caches.
    WARM_UP,

    /// Requests one after the other. They show what is correct, and equal references show what is noise.
    REFERENCE,

    /// One request is held, and the other overtakes it.
    RACE,

    /// The background job of one request is held, and the other request overtakes it.
    JOB_RACE,

    /// One request meets a fault, and is sent again after recovery.
    RETRY,

    /// A single request overlaps a background job, because one of them is held.
    WITH_JOB,

    /// A single request with all workers of a service running. Its references and controls have only one of them.
    ALL_WORKERS,
    /// A request that promises to be idempotent is sent twice, one copy after the other.
    REPEAT,

    /// A single request meets a fault, and is not sent again. It only has to be done if it was acknowledged.
    FAULT,

    /// A store crashes when the work of a single request is done.
    STORE_CRASH,

    /// The requests of a test with their job as a whole at another place: held while the second request runs, or done before the only
    /// one. A correct program may give this result too.
    JOB_ORDER,

    /// Requests one after the other that are judged like a race or a retry. If they fail, the comparison cannot be trusted.
    CONTROL,

    /// Reads the key of an earlier episode again, after late work had its time.
    LATE_READS,

    /// Sends the retry of an earlier episode once more after that time, since it may have been told to wait.
    LATE_RETRY;

    /// The labels of the episodes that test a pair.
    public static final Set<String> TEST_LABELS =
            Stream.of(values())
                    .filter(Purpose::isTest)
                    .map(Purpose::label)
                    .collect(Collectors.toUnmodifiableSet());

    public boolean isTest() {
        return isRace() || this == RETRY || this == REPEAT || hasSingleRequest();
    }

    public boolean isRace() {
        return this == RACE || this == JOB_RACE;
    }

    /// Whether a request overlaps another one, or a job.
    public boolean overlaps() {
        return isRace() || this == WITH_JOB || this == ALL_WORKERS;
    }

    public boolean hasSingleRequest() {
        return this == WITH_JOB || this == ALL_WORKERS || this == FAULT || this == STORE_CRASH;
    }

    /// Whether such a test needs no fault.
    public boolean isUndisturbed() {
        return this == REPEAT || this == ALL_WORKERS;
    }

    /// Whether its fault may leave work for a recovery, which can take much longer than other late work.
    public boolean needsRecovery() {
        return this == RETRY || this == FAULT || this == STORE_CRASH;
    }

    /// The label of such an episode in plans and histories.
    public String label() {
        return "serial " + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Purpose> ofLabel(String label) {
        return Stream.of(values()).filter(purpose -> purpose.label().equals(label)).findFirst();
    }
}
