package dev.ordeal.checker.history;

import dev.ordeal.checker.history.NemesisEvent.Own;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The kinds of [Own] event: what a run records about itself, beside its operations and faults. Records store the names of the
/// constants. The class in each comment converts that event, and spells its keys.
public enum OwnEvent {
    /// See `AnsweredElsewhere`.
    ANSWERED_ELSEWHERE,
    /// See `CatchUpResult`.
    CATCH_UP_PROBED,
    /// See `DataLoss`.
    DATA_LOSS,
    /// See `EpisodeRecord`.
    EPISODE,
    /// See `ExamBegan`.
    EXAM,
    /// See `FinalRound`.
    FINAL_READS,
    /// See `FreshKeyEvents`.
    FIXED_KEYS,
    /// See `FlowRequests`.
    FLOW,
    /// See `Goal`.
    GOAL,
    /// See `Incident`.
    INCIDENT,
    /// See `Interruption`.
    INTERRUPTED,
    /// See `KeyProbe`.
    KEY_PROBE,
    /// See `MembersSeen`.
    MEMBERS_SEEN,
    /// See `MemberRequest`.
    MEMBER_REQUEST,
    /// See `NodeCaughtUp`.
    NODE_CAUGHT_UP,
    /// See `OldData`.
    OLD_DATA,
    /// See `Overload`.
    OVERLOADED,
    /// See `ProbeEvents`.
    PROBE_BEFORE_CRASH,
    /// See `ProbeEvents`.
    PROBE_FINISHED,
    /// See `ProbeEvents`.
    PROBE_ROUND,
    /// See `RefusedFinalReads`.
    REFUSED_FINAL_READS,
    /// See `RepeatedAnswers`.
    REPETITIONS,
    /// See `RepeatedRequest`.
    REQUEST_REPEATED,
    /// See `AgedKeys`.
    RETIRED_KEYS,
    /// See `RetryResult`.
    RETRIES_PROBED,
    /// See `ProbeEvents`.
    STRIKE_DISRUPTS,
    /// See `StrikeImpact`.
    STRIKE_IMPACT,
    /// See `StrikeStart`.
    STRIKE_START,
    /// See `LoadAnswers`.
    TURNED_AWAY,
    /// See `TestCommands`.
    UNFINISHED_TEST,
    /// See `UnprobedLoad`.
    UNPROBED_LOAD,
    /// See `VersionChange`.
    VERSION,
    /// See `VersionBatch`.
    VERSION_BATCH,
    /// See `LateWork`.
    WAITED;

    private static final Map<String, OwnEvent> BY_F =
            Stream.of(values()).collect(Collectors.toUnmodifiableMap(OwnEvent::f, kind -> kind));

    /// The `f` of its line in a history, such as `probe-finished`.
    public String f() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<OwnEvent> withF(String f) {
        return Optional.ofNullable(BY_F.get(f));
    }

    /// Creates an event of this kind. The caller must no longer change its value.
    public NemesisEvent at(long timeNanos, Map<String, @Nullable Object> value) {
        return new Own(timeNanos, this, value);
    }

    /// Returns the events of this kind, in the order of the history.
    public Stream<Own> streamIn(History history) {
        return history.nemesis(Own.class).filter(event -> event.kind() == this);
    }

    public boolean isIn(History history) {
        return streamIn(history).findAny().isPresent();
    }
}
