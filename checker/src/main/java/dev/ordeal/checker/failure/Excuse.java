package dev.ordeal.checker.failure;

import java.util.Arrays;
import java.util.Optional;

/// All reasons for which Ordeal sets aside what would otherwise be a violation. Each constant says which evidence it needs, and the output
/// quotes each use.
///
/// A new one needs a row in docs/reference/excuses.md and a test with a bug that it must not hide; `ExcuseListTest` checks both.
public enum Excuse {
    /// The node's disk is full or fails, and it reports that error, or exits without giving another reason.
    DISK_FAILED("its disk failed"),

    /// The same after a search has made a call on the node's disk fail.
    CALL_FAILED("a system call returned EIO"),

    /// A bit of the node's data was flipped, and it refuses to start, but not with a memory error.
    BIT_FLIPPED("a bit of its disk was flipped"),

    /// The same for a damaged file.
    FILE_DAMAGED("one of its files was damaged"),

    /// The node has started with damaged data, and gives up later. A failed assertion or a runtime error must name the damage.
    DAMAGE_FOUND_LATER("it ran with damaged data"),

    /// Ordeal has asked for the removal of this node, and it does not crash. A panic must name the removal.
    MEMBER_REMOVED("the members were changed"),

    /// The node has got its stop signal, and does not crash.
    STOPPING("it was being stopped"),

    /// The steps of a user's fault are about to end or start the node, and it does not crash.
    FAULT_STEPS("the steps of a fault may end it"),

    /// The signal that ends Ordeal has hit a process that had written nothing yet.
    NOT_BEGUN("a signal ended it before its program began"),

    /// A container with a restart policy exits during the start or after a fault, does not crash, and recovers.
    RESTART_POLICY("its restart policy starts it again"),

    /// A container that is no server exits with code 0.
    ONE_SHOT("it is a one-shot service"),

    /// A line only mentions a built-in pattern, or is an application's line with the level FATAL, and no end follows.
    KEPT_RUNNING("it kept running"),

    /// During an upgrade, an old node logs that a job does not fit its code, and keeps running.
    OLD_VERSION("it had the old version"),

    /// A rule of `--allow` or `log.allowed` matches the exit code, or the line that reports this failure.
    ALLOWED("allowed"),

    /// A recorded incident that may crash nodes began before the violation showed. The run is undecided.
    INCIDENT("which may explain this"),

    /// Ordeal was suspended, or the network between hosts failed, while a lease could expire, or while the run waited for progress. The run is undecided.
    SUSPENSION("which may explain this delay"),

    /// A logged entry is a part of what other nodes logged, and its process died there, or its disk had a fault.
    TORN_LINE("the log line looked torn"),

    /// A response without a length has ended with its connection, and a node went down during that call.
    BODY_CUT("a node went down during the call"),

    /// A lock was granted twice, and a fault or a call without an answer shows that the session of its holder may have ended.
    SESSION_ENDED("its session may have ended"),

    /// A lock was granted twice within its lease, and a clock fault was in force after it had been requested.
    CLOCK_CHANGED("a clock fault may have shortened its lease"),

    /// A node has forgotten a logged term or vote, and a fault has damaged or deleted its data in between.
    DATA_ERASED("a fault had erased its data"),

    /// A node has forgotten a term or vote, and had not run undisturbed for a second after it logged that.
    NOT_SAVED_YET("it had no time to save that"),

    /// In the trial of a size, a request was refused or the client failed, and no check but that of progress is violated.
    SIZE_REFUSED("it tried longer values or more keys than the system accepts"),

    /// The system does not start with a number of nodes that the user has not asked for, and nothing is violated.
    NODE_COUNT_REFUSED("the system does not start with that many nodes"),

    /// In the serial check, a field also differs in a control in which the requests do not overlap.
    VARYING_FIELD("a delay alone changes it"),

    /// In the serial check, a job's count of attempts has grown after a fault, and the field is that count or a trace of the attempt.
    JOB_ATTEMPTS("it records the attempts of a job"),

    /// In the serial check, rows that serial requests number without gaps have distinct numbers with a gap.
    NUMBER_GAP("has a gap, but its numbers are distinct"),

    /// In the serial check, a control in which the job runs as a whole after the second request has the same result.
    LATE_JOB("a job that runs later gives the same result"),

    /// In the serial check, a retry did not succeed, and the reads are right after a later one.
    LATER_RETRY("a later one completed the work"),

    /// In the serial check, a stub is called again after a fault, and it was called at the start but by no serial request.
    CALL_OF_START("a start alone calls it"),

    /// In the serial check, a race gave a server error, but the database had aborted a transaction, the request had waited for the
    /// hold, or a control has the error too.
    ERROR_OF_HOLD("an aborted transaction or the hold explains it"),

    /// In a search, repetitions did not show an anomaly of the serial check again, and their reads changed late.
    READ_TOO_EARLY("its reads may have come before late work"),

    /// During an upgrade, a request got HTTP 429, or 404 or 410 for an object of an earlier batch.
    LIMITED_OR_EXPIRED("a rate limit or an expired object explains it"),

    /// An entry under `accept` names this anomaly of the serial check, and its field.
    ACCEPTED("accepted");

    /// Records of earlier releases have the name of the fault in place of "a fault".
    private static final String STEPS_OF = "the steps of ";

    private final String words;

    Excuse(String words) {
        this.words = words;
    }

    /// What the output calls it. Histories and journals store these words, so they must not be changed.
    public String words() {
        return words;
    }

    /// Formats the note for evidence that this excuse has set aside.
    ///
    /// @param others the number of similar pieces of evidence that it has also set aside
    public String quote(String evidence, int others) {
        return "excused (%s): %s%s"
                .formatted(
                        words,
                        evidence,
                        others == 0 ? "" : ", and %s more like it".formatted(others));
    }

    /// Reads the words in a history. Of several excuses with commas between them, it returns the first.
    public static Optional<Excuse> parse(String stored) {
        String first = stored.split(", ", 2)[0];
        return first.startsWith(STEPS_OF)
                ? Optional.of(FAULT_STEPS)
                : Arrays.stream(values()).filter(excuse -> excuse.words.equals(first)).findFirst();
    }

    /// Decides whether a fault with this excuse explains a failure of the node that it has hit.
    ///
    /// @return empty if it does not; otherwise the line that shows it, or an empty text if the fault is evidence enough
    public Optional<String> findEvidence(FailureOutput output) {
        boolean isOfDamage =
                this == BIT_FLIPPED || this == FILE_DAMAGED || this == DAMAGE_FOUND_LATER;
        // SIGBUS is how the kernel says that a mapped file is too short.
        if (output.hasMemoryError() && !(isOfDamage && output.hasBusError())) {
            return Optional.empty();
        }
        return switch (this) {
            case DISK_FAILED, CALL_FAILED -> output.findDiskError();
            case BIT_FLIPPED, FILE_DAMAGED -> Optional.of("");
            case DAMAGE_FOUND_LATER -> output.hasDefect() ? output.findDamage() : Optional.of("");
            case MEMBER_REMOVED ->
                    output.isCrash() || output.isPanic() ? output.findRemoval() : Optional.of("");
            case STOPPING, FAULT_STEPS, NOT_BEGUN ->
                    output.isCrash() ? Optional.empty() : Optional.of("");
            // These do not come with a fault of the node, and have their evidence elsewhere.
            case RESTART_POLICY,
                    ONE_SHOT,
                    KEPT_RUNNING,
                    OLD_VERSION,
                    ALLOWED,
                    INCIDENT,
                    SUSPENSION,
                    TORN_LINE,
                    BODY_CUT,
                    SESSION_ENDED,
                    CLOCK_CHANGED,
                    DATA_ERASED,
                    NOT_SAVED_YET,
                    SIZE_REFUSED,
                    NODE_COUNT_REFUSED,
                    VARYING_FIELD,
                    JOB_ATTEMPTS,
                    NUMBER_GAP,
                    LATE_JOB,
                    LATER_RETRY,
                    CALL_OF_START,
                    ERROR_OF_HOLD,
                    READ_TOO_EARLY,
                    LIMITED_OR_EXPIRED,
                    ACCEPTED ->
                    Optional.empty();
        };
    }
}
