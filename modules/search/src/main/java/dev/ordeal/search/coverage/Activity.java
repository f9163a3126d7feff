package dev.ordeal.search.coverage;

import dev.ordeal.nemesis.fault.Strike;
import java.util.Optional;
import java.util.stream.Stream;

/// A kind of work of a store, at whose [steps][ActivityStep] the first pass strikes.
public enum Activity {
    APPEND("an append"),
    ELECTION("an election"),

    /// A deposed leader drops the entries that it could not commit.
    TRUNCATION("a truncation"),
    RESTART("a restart"),
    SNAPSHOT("a snapshot"),

    /// A node that was away gets a snapshot.
    TRANSFER("a transfer");

    private final String words;

    Activity(String words) {
        this.words = words;
    }

    /// Its name in a sentence, such as `an election`.
    public String words() {
        return words;
    }

    /// Names it for a reader. Stored searches have its [#words], which therefore cannot change.
    public String describe() {
        return switch (this) {
            case APPEND -> "a log append";
            case TRUNCATION -> "a log truncation";
            case TRANSFER -> "a snapshot transfer";
            case ELECTION, RESTART, SNAPSHOT -> words;
        };
    }

    /// The purpose of the round of faults that lists its steps.
    public String surveyPurpose() {
        return "the survey of " + words;
    }

    static Optional<Activity> findSurveyedBy(String purpose) {
        return Stream.of(values()).filter(each -> each.surveyPurpose().equals(purpose)).findFirst();
    }

    /// Whether a plan chooses the node that does it. Otherwise its disk calls are counted on all nodes together.
    public boolean isOfChosenNode() {
        return this == RESTART || this == SNAPSHOT || this == TRANSFER;
    }

    /// Returns the time of the load from which its events are counted, both by its survey and by the triggers of its experiments. An
    /// election happens while the leader is away, after the requests that were under way. The other activities follow a node's return.
    ///
    /// @param cause the strike that causes it
    public long computeBeginNanos(Strike cause) {
        return this == ELECTION ? cause.atNanos() + cause.durationNanos() / 10 : cause.endNanos();
    }
}
