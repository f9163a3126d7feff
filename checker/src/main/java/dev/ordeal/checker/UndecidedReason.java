package dev.ordeal.checker;

/// Why a check is undecided. Code decides by this; the verdict's sentence is only for people.
public enum UndecidedReason {
    /// The check read all that it needs, but the load left it nothing to compare.
    NOTHING_TO_CHECK,

    /// Work was missing when the check read, and the run ended before the time for that work was over.
    WORK_PENDING,

    /// The same for a violation that does not look like missing work, of a check program without `wait`.
    UNCLEAR_IF_LATE,

    /// The serial check saw an anomaly, but the run has too few episodes to confirm it. A search follows it up with a try of its own.
    UNCONFIRMED,

    /// An upgrade changed something that only a run of the new version alone can explain. The executor adds that run to the record.
    NEEDS_CLEAN_START,

    /// A check program crashed, took too long, or could not be started.
    PROGRAM_FAILED,

    /// The check is another user's program, or belongs to a plugin that is not loaded.
    NOT_RUN,

    /// The history lacks the event `goal`, which states what the run had to test, so nothing tells whether it has tested enough.
    NO_GOAL,

    /// The clients got no answers for most of the load. A series of runs is valid if most of its runs did get them.
    MOSTLY_SILENT,

    /// No operation of some kind succeeded, and the run lacks nothing else. A search may have seen that kind succeed in another try.
    KIND_NEVER_SUCCEEDED,

    /// The user's pace ended each fault before its probe was done, so the run can only be decided without `--pace`.
    FAULTS_TOO_SHORT,

    /// The check found nothing, but something has [weakened][Finding#withDoubt] it so much that it may have missed a violation.
    WEAKENED,

    /// Any other reason, such as a read without an answer, a time limit, or a check that is described wrongly.
    OTHER;

    /// Whether a run with such a check may have had a violation that nobody saw.
    public boolean mayHideViolation() {
        return this != NOTHING_TO_CHECK && this != UNCONFIRMED;
    }
}
