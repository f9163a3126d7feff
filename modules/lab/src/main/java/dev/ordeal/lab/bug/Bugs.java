package dev.ordeal.lab.bug;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lists all planted bugs.
public final class Bugs {
    private Bugs() {}

    /// The bugs in the disk. They show only after power losses or damage to files, not in a test of the Raft core alone.
    public static final List<Bug> OF_THE_DISK =
            List.of(
                    NoFsync.BUG,
                    VoteNoFsync.BUG,
                    NoChecksum.BUG,
                    TruncateCommitted.BUG,
                    SnapshotNotSynced.BUG,
                    LogFileNotSynced.BUG,
                    FullDiskEndsSnapshots.BUG);

    /// The bugs between the clients and the log. They show only with clients, not in a test of the Raft core alone.
    public static final List<Bug> OF_THE_CLIENTS =
            List.of(
                    CasAtPropose.BUG,
                    RetryTwice.BUG,
                    TimeoutIsFailure.BUG,
                    SwappedReplies.BUG,
                    SecondDeclaration.BUG,
                    EmptyIsAbsent.BUG,
                    RetryForgetsAnswer.BUG,
                    EndedSessionGoesOn.BUG);

    /// All bugs: in votes, commits, logs, reads, clients, snapshots, membership and disks.
    public static final List<Bug> ALL =
            List.of(
                    VoteInMemory.BUG,
                    TermReset.BUG,
                    VoteReset.BUG,
                    VoteIndexOnly.BUG,
                    VoteDuplicate.BUG,
                    VoteStaleReply.BUG,
                    QuorumHalf.BUG,
                    QuorumReachable.BUG,
                    Figure8.BUG,
                    AckOnAppend.BUG,
                    CommitPastNew.BUG,
                    StepDownAppend.BUG,
                    NoPrevCheck.BUG,
                    TruncateAlways.BUG,
                    KeepStaleSuffix.BUG,
                    MatchTooHigh.BUG,
                    LocalRead.BUG,
                    FollowerRead.BUG,
                    ReadBeforeNoop.BUG,
                    ApplyOnAppend.BUG,
                    InstallMerges.BUG,
                    InstallSkipsData.BUG,
                    InstallGoesBack.BUG,
                    SnapshotOffByOne.BUG,
                    SessionsNotInSnapshot.BUG,
                    SingleChangeNoNoop.BUG,
                    SeveralChanges.BUG,
                    ConfigNotUndone.BUG,
                    LearnerVotes.BUG,
                    WallClockLease.BUG,
                    TransferKeepsLease.BUG,
                    ReadBeforeApply.BUG,
                    CommitBeforeFsync.BUG,
                    NoFsync.BUG,
                    VoteNoFsync.BUG,
                    NoChecksum.BUG,
                    TruncateCommitted.BUG,
                    CasAtPropose.BUG,
                    RetryTwice.BUG,
                    TimeoutIsFailure.BUG,
                    SwappedReplies.BUG,
                    SecondDeclaration.BUG,
                    EmptyIsAbsent.BUG,
                    SnapshotLength16.BUG,
                    SnapshotCharset.BUG,
                    SnapshotFirstShard.BUG,
                    RetryForgetsAnswer.BUG,
                    EndedSessionGoesOn.BUG,
                    VoteAgain.BUG,
                    InstallTrustsIndex.BUG,
                    StaleAnswer.BUG,
                    LeaseTooLong.BUG,
                    LeaseForgotten.BUG,
                    NeverPromoted.BUG,
                    OutsiderStands.BUG,
                    RemovedLeads.BUG,
                    VoteBeforeStore.BUG,
                    TermInMemory.BUG,
                    ReplayAll.BUG,
                    InstallLogFirst.BUG,
                    InstallDropsLog.BUG,
                    LeaseCountsFromStart.BUG,
                    RefusalNamesOldRound.BUG,
                    MarkBeforeSync.BUG,
                    LeadsAlone.BUG,
                    ForgottenReads.BUG,
                    KeepsLogFiles.BUG,
                    ReturnKeepsMatch.BUG,
                    FormerAnswers.BUG,
                    RefusalKeepsTerm.BUG,
                    SnapshotKeepsLog.BUG,
                    SnapshotNotSynced.BUG,
                    LogFileNotSynced.BUG,
                    FullDiskEndsSnapshots.BUG,
                    TransferOnlyAtOnce.BUG,
                    GivesUpEarly.BUG,
                    ConfirmsLess.BUG,
                    ReadsWaitLonger.BUG,
                    LeaseUnused.BUG,
                    VotesOnce.BUG,
                    WaitsForAll.BUG,
                    RemovedInSilence.BUG,
                    TimeOfProcess.BUG,
                    TimeStands.BUG,
                    TransferTrustsTerm.BUG,
                    NeedsAgain.BUG,
                    NeverStandsAgain.BUG,
                    AddressLost.BUG,
                    RemembersAnswers.BUG,
                    HandsOverUnasked.BUG,
                    RefusalNamesNobody.BUG,
                    PreVoteAnyLog.BUG,
                    RefusesReads.BUG);

    /// The bugs that give no wrong answer, but needless elections, messages or waiting, or never do what operators ask.
    public static final List<Bug> RESTLESS =
            List.of(
                    SameTimeouts.BUG,
                    PreVoteAlways.BUG,
                    HeartbeatStorm.BUG,
                    TransferNeverAsks.BUG,
                    RemovalUnknown.BUG);

    /// Variants that are slow but correct. No check may report a violation.
    public static final List<Bug> SLOW =
            List.of(SlowBackUp.VARIANT, SlowNoBatching.VARIANT, SlowNoPipelining.VARIANT);

    /// All that a node can be started with.
    public static Stream<Bug> everything() {
        return Stream.of(ALL, RESTLESS, SLOW).flatMap(List::stream);
    }

    /// Finds the bug or the slow variant with this id.
    public static Optional<Bug> find(String id) {
        return everything().filter(bug -> bug.id().equals(id)).findFirst();
    }
}
