package dev.ordeal.search.strategy;

import java.util.List;

/// The weights and probabilities of the guided search, grouped by the class that draws with them. After a change, `ordeal bench explore`
/// shows what it costs.
///
/// A plain number is the weight of a [FaultStrategy] relative to the others. In a list, each choice appears as often as its weight.
public final class Weights {
    // DrawnTries and StrikeDraws
    public static final int FIRST_START_CRASH_PERCENT = 12;
    public static final int REACTIONS_IN_DRAWN_TRY_PERCENT = 30;
    public static final int BURSTS_PERCENT = 90;
    public static final int FOLLOW_UP_OF_EVENT_PERCENT = 70;
    public static final int FOLLOW_UP_HITS_EVENT_PERCENT = 75;
    public static final int AROUND_NEW_SEED_PERCENT = 30;
    public static final int AROUND_BRANCH_PERCENT = 70;

    public static final int LONG_VALUES_PERCENT = 15;
    public static final int MANY_KEYS_PERCENT = 8;
    public static final int TORN_WRITES_PERCENT = 15;

    /// How often each number of nodes is drawn. Three show most of what five do, and cost less.
    public static final List<Integer> NODE_COUNTS =
            List.of(3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 5, 4, 1, 1, 1, 1);

    // RoundPlanner
    public static final int ROUNDS_WITH_RESTARTS_PERCENT = 85;
    public static final int QUICK_ROUNDS_PERCENT = 55;
    public static final int CATCH_UP_ROUNDS_PERCENT = 15;
    public static final int CATCH_UP_LAST_ROUNDS_PERCENT = 45;
    public static final int ROUND_MEMBER_CHANGES_PERCENT = 40;
    public static final int ROUND_MIN_CRASH_PERCENT = 18;
    public static final int ROUND_MAX_CRASH_PERCENT = 30;

    // Reactions
    public static final int MAX_EXPECTED_REACTIONS = 6;
    public static final int MAX_RIVALS_OF_RARE_EVENT = 12;
    public static final int REACTION_IN_WHOLE_WINDOW_PERCENT = 70;
    public static final int REACTION_AT_PEER_PERCENT = 30;
    public static final int PEER_IS_LEADER_PERCENT = 60;
    public static final int REACTION_AT_LATER_DISK_CALL_PERCENT = 40;
    public static final List<String> REACTIONS =
            List.of(
                    "pause",
                    "pause",
                    "pause",
                    "partition",
                    "partition",
                    "partition",
                    "kill",
                    "kill",
                    "power",
                    "power",
                    "membership",
                    "membership",
                    "hold",
                    "starve");

    /// At a disk call, most can go wrong if the call fails or the node loses what it has written.
    public static final List<String> DISK_REACTIONS =
            List.of(
                    "fail",
                    "fail",
                    "fail",
                    "fail",
                    "power",
                    "power",
                    "kill",
                    "pause",
                    "partition",
                    "starve");

    // QuickSuccession
    public static final int QUICK_SUCCESSION = 28;
    public static final List<String> QUICK_CRASHES = List.of("kill", "power");
    public static final List<String> QUICK_ISOLATIONS = List.of("partition", "partition", "pause");
    public static final int QUICK_LONG_STRIKE_PERCENT = 35;
    public static final int QUICK_CRASH_PERCENT = 40;
    public static final int QUICK_CRASH_AT_DISK_CALL_PERCENT = 60;

    // Swarm
    public static final int SLOW_LINKS_PERCENT = 60;
    public static final int SLOW_DISKS_WITH_SLOW_LINKS_PERCENT = 15;
    public static final int SLOW_DISKS_WITH_FAST_LINKS_PERCENT = 65;
    public static final int CUTS_RESET_PERCENT = 30;
    public static final int DEFAULT_OPERATION_MIX_PERCENT = 50;

    // FaultStrategy
    public static final int ANOTHER_STRATEGY_PERCENT = 30;
    public static final int LATE_BESIDE_OTHERS_PERCENT = 35;
    public static final int CHORES_PERCENT = 40;
    public static final int EACH_CHORE_PERCENT = 70;

    // Window
    public static final int NOTICEABLE_DURATION_PERCENT = 50;

    // EventCatalog
    public static final int LAST_FAILOVER_EVENT_PERCENT = 50;
    public static final int ALL_SORTS_OF_EVENTS_PERCENT = 50;

    // EventRule
    public static final int SINGLE_NODE_VARIANT_PERCENT = 40;
    public static final int IMMEDIATE_RESTART_PERCENT = 65;
    public static final int HIT_ANY_NODE_PERCENT = 12;
    public static final int CRASH_AFTER_FSYNC_PERCENT = 20;
    public static final int CRASH_AFTER_OTHER_CALL_PERCENT = 80;

    /// Mostly power failures, which undo more.
    public static final List<String> CRASHES = List.of("power", "power", "kill");

    /// Crashes are most frequent, because the exact place matters most for them.
    public static final List<String> FAULTS_AT_EVENTS =
            List.of(
                    "power",
                    "power",
                    "power",
                    "power",
                    "kill",
                    "kill",
                    "partition",
                    "partition",
                    "partition",
                    "pause",
                    "swizzle",
                    "fail",
                    "fail",
                    "hold");

    // Bursts
    public static final int BURST_AFTER_CUT_PERCENT = 60;
    public static final int BURST_LATE_READS_PERCENT = 80;
    public static final int BURST_AT_ONE_NODE_PERCENT = 75;

    // MixedFaults
    public static final int MIXED_FAULTS = 3;
    public static final int MIXED_VARIED_DURATIONS_PERCENT = 30;

    // LinkByLink
    public static final int SWIZZLES_ON_SLOW_LINKS = 24;
    public static final int SWIZZLES = 1;
    public static final int SWIZZLE_LEADER_PERCENT = 90;
    public static final int SWIZZLE_OUTLASTS_ELECTION_PERCENT = 90;

    // AtEvents
    public static final int AT_EVENTS = 5;

    // CrashPoints
    public static final int CRASH_POINTS = 6;
    public static final int CRASH_ONLY_IN_OPERATIONS_PERCENT = 30;
    public static final int CRASH_AT_DISK_EVENT_PERCENT = 75;
    public static final int FIRST_START_AFTER_CALL_PERCENT = 50;

    // Blackouts
    public static final int BLACKOUTS_OF_SINGLE_NODE = 14;
    public static final int BLACKOUTS = 6;

    // BareQuorums
    public static final int BARE_QUORUMS = 12;
    public static final int QUORUM_CASCADE_PERCENT = 25;
    public static final int QUORUM_SETTLED_PERCENT = 45;
    public static final int QUORUM_SETTLED_AFTER_CRASH_PERCENT = 80;
    public static final int QUORUM_ONE_KIND_OF_ABSENCE_PERCENT = 20;
    public static final int QUORUM_ANY_EVENT_PERCENT = 15;
    public static final int QUORUM_CRASH_AT_LOG_LINE_PERCENT = 25;
    public static final int QUORUM_CRASH_AT_CALL_PERCENT = 70;
    public static final int QUORUM_FIRST_EVENT_IF_SETTLED_PERCENT = 40;
    public static final int QUORUM_FIRST_EVENT_IN_FAILOVER_PERCENT = 85;
    public static final int QUORUM_IMMEDIATE_EXCHANGE_PERCENT = 40;
    public static final int QUORUM_EARLY_RESTART_AT_DISK_PERCENT = 55;
    public static final int QUORUM_EARLY_RESTART_ELSEWHERE_PERCENT = 15;

    /// A cascade takes the first that is possible: a partitioned node still accepts requests.
    public static final List<String> QUORUM_ABSENCES =
            List.of("partition", "partition", "partition", "kill", "kill", "power", "pause");

    // RollingAbsences
    public static final int ROLLING_ABSENCES = 14;
    public static final int ROLLING_ONE_KIND_PERCENT = 60;
    public static final int ROLLING_LEADER_PERCENT = 70;
    public static final List<String> ROLLING_KINDS =
            List.of("kill", "kill", "kill", "partition", "pause");

    // CatchUpRounds and CatchUpStrikes
    public static final int CATCH_UP_MANY_KEYS_PERCENT = 55;
    public static final int CATCH_UP_SMALLEST_SETTING_PERCENT = 90;
    public static final int CATCH_UP_EMPTY_PERCENT = 50;
    public static final int CATCH_UP_SENDER_PERCENT = 25;
    public static final int CATCH_UP_CALL_FAULT_PERCENT = 15;
    public static final int CATCH_UP_CRASH_IN_INSTALL_PERCENT = 35;
    public static final int CATCH_UP_MAX_CALLS_OF_INSTALL = 8;
    public static final int CATCH_UP_LATER_ATTEMPT_PERCENT = 50;
    public static final int CATCH_UP_MEMBER_CHANGE_PERCENT = 25;
    public static final List<Integer> CATCH_UP_INTERRUPTION_COUNTS =
            List.of(0, 1, 1, 2, 2, 2, 3, 3);
    public static final List<String> CATCH_UP_ABSENCES =
            List.of("kill", "kill", "partition", "partition", "pause");
    public static final List<String> CATCH_UP_INTERRUPTIONS =
            List.of("kill", "kill", "power", "power", "partition", "pause");

    // DefinedSteps
    public static final int DEFINED_STEPS = 20;

    // MemberChanges
    public static final int MEMBER_CHANGES = 30;
    public static final int MEMBER_AWAY_PERCENT = 50;
    public static final int MEMBER_LEADER_IN_CHANGE_PERCENT = 30;
    public static final int MEMBER_MAX_LATER_FAULTS = 4;
    public static final int MEMBER_LATER_CRASH_PERCENT = 55;
    public static final int MEMBER_FAULT_IN_JOIN_PERCENT = 50;
    public static final List<String> MEMBER_ABSENCES =
            List.of("partition", "partition", "kill", "kill", "pause");

    // LastingLearners
    public static final int DECIDING_LEARNER_PERCENT = 60;
    public static final int OTHER_LEARNER_PERCENT = 15;
    public static final int LEARNER_CUTS_PERCENT = 85;
    public static final int LEARNER_BESIDE_LEADER_PERCENT = 80;
    public static final int LEARNER_CUT_IN_TRANSFER_PERCENT = 70;

    // OutsideFailures
    public static final int OUTSIDE_FAILURES = 12;

    // PreemptedThreads
    static final int PLACE_AT_SHARED_DATA = 5;
    static final int PLACE_BY_PACKAGE_PERCENT = 50;
    public static final int PREEMPT_BESIDE_OTHERS_PERCENT = 30;

    // StarvedThreads
    public static final int STARVED_THREADS = 2;
    public static final int STARVE_AT_DISK_EVENT_PERCENT = 70;

    // LateDeliveries
    public static final int LATE_DELIVERIES = 5;
    public static final int LATE_WHOLE_WINDOW_PERCENT = 50;
    public static final int LATE_ONE_KIND_PERCENT = 50;
    public static final int LATE_MIN_PERCENT_OF_ONE_KIND = 15;
    public static final int LATE_ON_ALL_LINKS_PERCENT = 75;

    /// Of all kinds of message. From about a third on, the late heartbeats alone cause one election after another.
    public static final int LATE_MIN_PERCENT = 5;

    public static final int LATE_MAX_PERCENT = 60;

    // ApplicationPlanner
    public static final int APPLICATION_FOLLOW_UP_PERCENT = 20;
    public static final int APPLICATION_CUTS_RESET_PERCENT = 60;
    public static final int PATIENT_CLIENTS_PERCENT = 80;
    public static final int AT_REPLICAS_PERCENT = 70;

    // Grid
    public static final int RESTART_IN_OUTAGE_PERCENT = 50;

    // TimeScale
    public static final int LONGEST_DURATION_PERCENT = 50;
    public static final int AROUND_TIMER_PERCENT = 70;

    // BurstPlan and EpisodeDesigns
    public static final int QUIET_TIME_PERCENT = 15;

    /// After one call is before the next, so an even draw would miss a quarter of the gaps between calls.
    public static final int AFTER_EVENT_PERCENT = 85;

    /// A pause does most harm before a write, when what the program has read or locked goes stale.
    public static final int PAUSE_AFTER_WRITE_PERCENT = 15;

    public static final int LEADING_OPERATION_PERCENT = 35;
    public static final List<Integer> OCCURRENCES_OF_AMBIGUOUS_EVENT = List.of(1, 1, 2, 2, 3, 4);

    private Weights() {}
}
