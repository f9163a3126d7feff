package dev.ordeal.checker.reach;

/// The thresholds by which missing answers are judged: in the load as a whole, between faults, and around one strike. Each names the
/// test that needs it, in `SabotageTest` or `ApplicationChecksTest`.
public final class AnswerThresholds {
    /// This many answers are a test, however many calls got none. Test: the sabotage `MOST_CALLS_FAIL`.
    public static final int MANY_ANSWERS = 100;

    /// Fewer answers are no test if there are more than so many misses for each. Test: `theLoadMustBeAnsweredOutsideOfFaults`.
    private static final int MISSES_PER_ANSWER = 9;

    /// Fewer answers are no test of a large load, even if faults explain the rest. Test: `theLoadMustBeAnsweredOutsideOfFaults`.
    public static final int FEW_ANSWERS = 5;

    /// Fewer calls of a load may all fail by chance, as in a shrunk plan. Test: `aKindThatFailsThroughoutTheLoadWasNotTested`.
    public static final int LOAD_SAMPLE = 20;

    /// The same for the unanswered calls of one node or kind between faults. Test: `spoiledClientsAreNoticedWithoutFaults`.
    static final int GROUP_SAMPLE = 10;

    /// Fewer unanswered calls after a strike may all have met some other fault. Test: the sabotage `ONE_NODE_HANGS`.
    static final int FEW_CALLS = 3;

    /// This many answers in a row show that a node serves. A trickle of answers among timeouts does not. No test depends on the number.
    static final int STREAK = 5;

    /// A shorter silence is no stall, because two elections in a row take as long. Test:
    /// `aStoreThatHangsHalfwayWithoutAFaultIsUndecided`.
    static final long MIN_STALL_NANOS = 5_000_000_000L;

    /// A fault explains the failures of the load until so long after its end. Test: `failuresRightAfterAFaultAreExplainedByIt`.
    public static final long RECOVERY_NANOS = 2_000_000_000L;

    private AnswerThresholds() {}

    /// Whether too few calls were answered to test the system: fewer than [#MANY_ANSWERS], and fewer than a tenth of the calls. The number
    /// of missed calls may be an estimate.
    public static boolean areTooFew(int answered, double missed) {
        return answered < MANY_ANSWERS && missed > (double) MISSES_PER_ANSWER * answered;
    }
}
