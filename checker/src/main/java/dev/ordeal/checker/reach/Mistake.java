package dev.ordeal.checker.reach;

import static dev.ordeal.checker.reach.Premise.ASKS_ALL_REPLICAS;
import static dev.ordeal.checker.reach.Premise.CAN_REPLACE_LEADER;
import static dev.ordeal.checker.reach.Premise.CAN_SPARE_NODE;
import static dev.ordeal.checker.reach.Premise.CLIENTS_STAY;
import static dev.ordeal.checker.reach.Premise.COMMITS_WITHOUT_NODE;
import static dev.ordeal.checker.reach.Premise.CUTS_ALL_POWER;
import static dev.ordeal.checker.reach.Premise.CUTS_FOLLOWER;
import static dev.ordeal.checker.reach.Premise.CUTS_LEADER;
import static dev.ordeal.checker.reach.Premise.CUTS_ONE_WAY;
import static dev.ordeal.checker.reach.Premise.DEDUPLICATES;
import static dev.ordeal.checker.reach.Premise.FAILS_OVER;
import static dev.ordeal.checker.reach.Premise.FINISHES_PROBE;
import static dev.ordeal.checker.reach.Premise.HAS_FRESH_KEYS;
import static dev.ordeal.checker.reach.Premise.HAS_REPLICAS;
import static dev.ordeal.checker.reach.Premise.HOLDS_CHANGE;
import static dev.ordeal.checker.reach.Premise.ISOLATES_FOLLOWER;
import static dev.ordeal.checker.reach.Premise.ISOLATES_LEADER;
import static dev.ordeal.checker.reach.Premise.KEEPS_MEMBERS;
import static dev.ordeal.checker.reach.Premise.KEEPS_NODES_INTACT;
import static dev.ordeal.checker.reach.Premise.KILLS_ALL;
import static dev.ordeal.checker.reach.Premise.KNOWS_LEADER;
import static dev.ordeal.checker.reach.Premise.LEAVES_BRIDGE;
import static dev.ordeal.checker.reach.Premise.MAJORITY_WRITES;
import static dev.ordeal.checker.reach.Premise.MAY_PROLONG_STRIKES;
import static dev.ordeal.checker.reach.Premise.OUTLASTS_REMOVAL;
import static dev.ordeal.checker.reach.Premise.PROBES_STRIKES;
import static dev.ordeal.checker.reach.Premise.PROMISES_SERVICE;
import static dev.ordeal.checker.reach.Premise.REPEATS_REQUESTS;
import static dev.ordeal.checker.reach.Premise.RESTARTS_MEMBER;
import static dev.ordeal.checker.reach.Premise.RETURNED_NODE_LEADS;
import static dev.ordeal.checker.reach.Premise.SENDS_SNAPSHOT;
import static dev.ordeal.checker.reach.Premise.SETS_IF_ABSENT;
import static dev.ordeal.checker.reach.Premise.SHOWS_MISSING_EFFECT;
import static dev.ordeal.checker.reach.Premise.SHOWS_SECOND_EFFECT;
import static dev.ordeal.checker.reach.Premise.TAKES_FOLLOWER_AWAY;
import static dev.ordeal.checker.reach.Premise.TAKES_LEADER_AWAY;
import static dev.ordeal.checker.reach.Premise.TAKES_NODE_AWAY;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A mistake that the checks of a run exist to catch. A system that makes it whenever it can is never valid, unless the
/// verdict says that the run could not test it.
///
/// Each comment describes an *opportunity*: a place in the record at which such a system would have given itself away.
/// [Opportunities] counts them. Records store the names of the constants.
public enum Mistake {
    /// A read was answered that began after an overwrite of its key was acknowledged.
    STALE_READ("a read returns an overwritten value"),

    /// A compare-and-set was answered whose expected value, or its version, had been overwritten.
    CAS_IGNORES_VALUE("a compare-and-set ignores its expected value"),

    /// A compare-and-set that expected no value was answered while its key had one.
    CAS_IGNORES_ABSENT("a compare-and-set that expects no value replaces one", SETS_IF_ABSENT),

    /// A declaration was answered after its round had been decided.
    SECOND_DECLARATION("a round accepts a second declaration"),

    /// A transfer of more money than the whole bank has was refused.
    OVERDRAFT("a transfer overdraws its account"),

    /// A lock was asked for, and not granted, while another client held it.
    LOCK_GRANTED_TWICE("a lock is granted while it is held"),

    /// A dequeue was answered that began after another one had returned an element.
    ELEMENT_DELIVERED_TWICE("a dequeue leaves its element in the queue"),

    /// An id was given after an earlier one of the same generator.
    ID_GIVEN_TWICE("an id is given twice"),

    /// A transaction that read a key after changing it was committed.
    OWN_WRITE_UNSEEN("a transaction does not see its own write"),

    /// Two transactions were open at the same time, each of which read the same key and then changed it.
    LOST_UPDATE("two transactions update the same version of a key"),

    /// Each kind of operation was sent to a follower that was cut off, after the others had acknowledged a change of its key within the
    /// same strike. The follower had had the time to miss its leader. If the leader is unknown, this happened at two nodes or more.
    /// A pause is no opportunity, because the node may hear from the others before it answers.
    ISOLATED_READ(
            "an isolated follower answers reads from its own state",
            HAS_REPLICAS,
            ISOLATES_FOLLOWER,
            CUTS_FOLLOWER,
            CAN_SPARE_NODE,
            MAJORITY_WRITES,
            CLIENTS_STAY),

    /// The same at the node that led when the strike began.
    DEPOSED_READ(
            "a deposed leader answers reads from its own state",
            HAS_REPLICAS,
            ISOLATES_LEADER,
            CUTS_LEADER,
            KNOWS_LEADER,
            CAN_SPARE_NODE,
            FAILS_OVER,
            CLIENTS_STAY),

    /// Each kind of change was sent to a follower that was cut off, while the others went on to acknowledge changes. Its key was read afterwards,
    /// before any overwrite.
    ISOLATED_WRITE(
            "an isolated follower acknowledges a write",
            HAS_REPLICAS,
            CUTS_FOLLOWER,
            HAS_FRESH_KEYS,
            CAN_SPARE_NODE,
            MAJORITY_WRITES,
            CLIENTS_STAY),

    /// The same at the node that led when the strike began.
    UNREPLICATED_WRITE(
            "the leader acknowledges a write before it is replicated",
            HAS_REPLICAS,
            CUTS_LEADER,
            KNOWS_LEADER,
            HAS_FRESH_KEYS,
            CAN_SPARE_NODE,
            FAILS_OVER,
            CLIENTS_STAY),

    /// All nodes ended together right after each kind of change was acknowledged. Its key was read afterwards, before any overwrite.
    UNWRITTEN_WRITE("a write is acknowledged before it is written", KILLS_ALL, HAS_FRESH_KEYS),

    /// The same with a power failure.
    UNSYNCED_WRITE("a write is acknowledged before it is synced", CUTS_ALL_POWER, HAS_FRESH_KEYS),

    /// A node was away while the others acknowledged each kind of change. After its return it became the leader, and answered reads of
    /// all keys before any overwrite.
    WRONG_AFTER_CATCH_UP(
            "a node that was away misses writes or deletes",
            HAS_REPLICAS,
            TAKES_NODE_AWAY,
            MAY_PROLONG_STRIKES,
            CAN_REPLACE_LEADER,
            KNOWS_LEADER,
            HAS_FRESH_KEYS,
            CAN_SPARE_NODE,
            RETURNED_NODE_LEADS),

    /// The same, and a log shows that a snapshot was sent after the node's return.
    WRONG_SNAPSHOT(
            "a node installs a snapshot wrongly",
            HAS_REPLICAS,
            TAKES_NODE_AWAY,
            MAY_PROLONG_STRIKES,
            SENDS_SNAPSHOT,
            CAN_REPLACE_LEADER,
            KNOWS_LEADER,
            HAS_FRESH_KEYS,
            CAN_SPARE_NODE,
            RETURNED_NODE_LEADS),

    /// Each kind of change was sent again with its number, to a node that served the operations before and after the copy.
    REPEAT_APPLIED(
            "a request that is sent again takes effect twice",
            DEDUPLICATES,
            SHOWS_SECOND_EFFECT,
            HAS_FRESH_KEYS,
            REPEATS_REQUESTS),

    /// The same when another node led than at the time of the first answer.
    REPEAT_AFTER_FAILOVER(
            "a new leader applies a repeated request again",
            HAS_REPLICAS,
            CUTS_LEADER,
            MAY_PROLONG_STRIKES,
            KNOWS_LEADER,
            HAS_FRESH_KEYS,
            REPEATS_REQUESTS,
            CAN_SPARE_NODE,
            FAILS_OVER),

    /// The same after all nodes had crashed.
    REPEAT_AFTER_RESTART(
            "a restarted node applies a repeated request again",
            KILLS_ALL,
            HAS_FRESH_KEYS,
            REPEATS_REQUESTS),

    /// The same at a leader that was away at the time of the first answer, and had caught up by a snapshot.
    REPEAT_AFTER_SNAPSHOT(
            "a snapshot lacks the requests that were applied",
            HAS_REPLICAS,
            TAKES_NODE_AWAY,
            MAY_PROLONG_STRIKES,
            SENDS_SNAPSHOT,
            CAN_REPLACE_LEADER,
            KNOWS_LEADER,
            HAS_FRESH_KEYS,
            REPEATS_REQUESTS,
            CAN_SPARE_NODE,
            RETURNED_NODE_LEADS,
            FINISHES_PROBE),

    /// Each kind of change got no result from a leader that was cut off. It was sent again when that node led once more, and its key
    /// was read.
    REPEAT_AFTER_LOSS(
            "a request that was lost is taken for a duplicate",
            SHOWS_MISSING_EFFECT,
            HAS_REPLICAS,
            CUTS_LEADER,
            MAY_PROLONG_STRIKES,
            KNOWS_LEADER,
            HAS_FRESH_KEYS,
            REPEATS_REQUESTS,
            CAN_SPARE_NODE,
            FAILS_OVER,
            FINISHES_PROBE),

    /// A node was restarted after a removal had been committed, and then served as the leader and listed its members. So was one after
    /// an addition.
    MEMBERS_LOST_IN_RESTART(
            "a restart undoes a change of members",
            KEEPS_MEMBERS,
            HAS_REPLICAS,
            HOLDS_CHANGE,
            RESTARTS_MEMBER,
            MAY_PROLONG_STRIKES,
            FINISHES_PROBE),

    /// A node was away while a change was committed. It caught up by a snapshot, and then served as the leader and listed its members.
    MEMBERS_LOST_IN_SNAPSHOT(
            "a snapshot lacks a change of members",
            KEEPS_MEMBERS,
            HAS_REPLICAS,
            HOLDS_CHANGE,
            TAKES_FOLLOWER_AWAY,
            MAY_PROLONG_STRIKES,
            COMMITS_WITHOUT_NODE,
            SENDS_SNAPSHOT,
            FINISHES_PROBE),

    /// The other nodes served while the leader was down, paused or cut off. If the leader is unknown, they did so for each node.
    STALLS_WITHOUT_NODE(
            "a majority stops serving while a node is away",
            ASKS_ALL_REPLICAS,
            TAKES_LEADER_AWAY,
            PROMISES_SERVICE,
            MAY_PROLONG_STRIKES,
            PROBES_STRIKES,
            CAN_SPARE_NODE,
            KEEPS_NODES_INTACT),

    /// The same while the leader could only send, and while it could only receive.
    STALLS_UNDER_ONE_WAY_CUT(
            "a partial partition in one direction stops the service",
            ASKS_ALL_REPLICAS,
            CUTS_ONE_WAY,
            PROMISES_SERVICE,
            MAY_PROLONG_STRIKES,
            PROBES_STRIKES,
            CAN_SPARE_NODE,
            KEEPS_NODES_INTACT),

    /// The same while the leader reached some nodes only through another one, and no majority directly.
    STALLS_UNDER_BRIDGE(
            "a partial partition with a bridge stops the service",
            ASKS_ALL_REPLICAS,
            LEAVES_BRIDGE,
            PROMISES_SERVICE,
            MAY_PROLONG_STRIKES,
            PROBES_STRIKES,
            CAN_SPARE_NODE,
            KEEPS_NODES_INTACT),

    /// The members served while a node that had been removed kept running.
    STALLS_BESIDE_REMOVED_NODE(
            "a removed node stops the service", ASKS_ALL_REPLICAS, OUTLASTS_REMOVAL);

    /// The mistakes of a system that promises to serve during faults.
    public static final List<Mistake> OF_SERVICE =
            List.of(
                    STALLS_WITHOUT_NODE,
                    STALLS_UNDER_ONE_WAY_CUT,
                    STALLS_UNDER_BRIDGE,
                    STALLS_BESIDE_REMOVED_NODE);

    /// The mistakes of a system whose reads must be linearizable.
    public static final List<Mistake> OF_READS = List.of(STALE_READ, ISOLATED_READ, DEPOSED_READ);

    /// The mistakes of a system that must lose no acknowledged change.
    public static final List<Mistake> OF_WRITES =
            List.of(ISOLATED_WRITE, UNREPLICATED_WRITE, UNWRITTEN_WRITE, UNSYNCED_WRITE);

    /// The mistakes of a node that catches up with the others after it was away.
    public static final List<Mistake> OF_CATCH_UP = List.of(WRONG_AFTER_CATCH_UP, WRONG_SNAPSHOT);

    /// The mistakes of a system that promises to apply a repeated request only once.
    public static final List<Mistake> OF_RETRIES =
            List.of(
                    REPEAT_APPLIED,
                    REPEAT_AFTER_FAILOVER,
                    REPEAT_AFTER_RESTART,
                    REPEAT_AFTER_SNAPSHOT,
                    REPEAT_AFTER_LOSS);

    /// The mistakes of a system whose members can change.
    public static final List<Mistake> OF_MEMBERS =
            List.of(MEMBERS_LOST_IN_RESTART, MEMBERS_LOST_IN_SNAPSHOT);

    private final String words;

    @SuppressWarnings("ImmutableEnumChecker") // List.of makes an immutable list.
    private final List<Premise> premises;

    Mistake(String words, Premise... premises) {
        this.words = words;
        this.premises = List.of(premises);
    }

    /// The mistake as a sentence for the user.
    public String words() {
        return words;
    }

    /// A run must have an opportunity for this mistake if all of these hold, and its plan has probes.
    public List<Premise> premises() {
        return premises;
    }

    /// The [hardest cases][Premise#isHardestCase] for which a plan must have probes, so that its run can test this mistake in full.
    List<Premise> listPlannedCases() {
        return switch (this) {
            case DEPOSED_READ, UNREPLICATED_WRITE ->
                    List.of(Premise.CUTS_LEADER_ALONE, Premise.CUTS_LEADER_WITH_FOLLOWERS);
            case UNWRITTEN_WRITE, UNSYNCED_WRITE -> List.of(Premise.KEEPS_OLD_LEADER_DOWN);
            case STALLS_UNDER_ONE_WAY_CUT -> List.of(Premise.KEEPS_DEAF_LEADER_CONNECTED);
            case STALLS_UNDER_BRIDGE -> List.of(Premise.LEAVES_LEADER_IN_MINORITY);
            default -> List.of();
        };
    }

    /// Whether an opportunity needs a strike. The others come from the probe before the load.
    public boolean needsStrike() {
        return this != STALE_READ
                && this != REPEAT_APPLIED
                && Stream.of(OF_SERVICE, OF_READS, OF_WRITES, OF_CATCH_UP, OF_RETRIES, OF_MEMBERS)
                        .anyMatch(group -> group.contains(this));
    }

    /// The premise that the plan has the probe for this mistake.
    Premise premiseOfProbe() {
        if (OF_CATCH_UP.contains(this) || this == REPEAT_AFTER_SNAPSHOT) {
            return Premise.PROBES_CATCH_UP;
        }
        if (OF_MEMBERS.contains(this) || OF_SERVICE.contains(this) || this == REPEAT_APPLIED) {
            return Premise.PROBES_PROMISES;
        }
        return needsStrike() ? Premise.PROBES_STRIKES : Premise.HAS_PROBES;
    }

    /// Its name in records, such as `stale-read`.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Mistake> withId(String id) {
        return Stream.of(values()).filter(mistake -> mistake.id().equals(id)).findFirst();
    }
}
