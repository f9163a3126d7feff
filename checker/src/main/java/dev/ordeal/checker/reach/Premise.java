package dev.ordeal.checker.reach;

/// A precondition for testing a [Mistake], which is a class of bugs. The plan decides most of them, and the [Goal] lists those that hold. The
/// record decides the others. Records store the names of the constants.
public enum Premise {
    HAS_REPLICAS("it needs three or more nodes that serve clients"),

    /// A requested fault can cut off or pause a minority with the leader.
    ISOLATES_LEADER("isolates the leader", "partition"),

    /// The same for a minority without the leader.
    ISOLATES_FOLLOWER("isolates a follower", "partition"),

    /// A requested fault can cut off a minority with the leader, in both directions.
    CUTS_LEADER("cuts the leader off", "partition"),

    /// The same for a minority without the leader.
    CUTS_FOLLOWER("cuts a follower off", "partition"),

    KILLS_ALL("kills all nodes together", "kill"),

    CUTS_ALL_POWER("cuts the power of all nodes", "power"),

    /// A requested fault can cut off, crash or pause a minority of the nodes.
    TAKES_NODE_AWAY("takes one node away", "partition or kill"),

    /// The user has not fixed the length of the faults.
    MAY_PROLONG_STRIKES("this needs a longer fault: leave out --pace"),

    /// The system can transfer its leadership, or a requested fault can take the leader away.
    CAN_REPLACE_LEADER(
            "that node must become the leader: add --faults partition or kill, or a transfer under members (in Java, transferLeadership(…))"),

    /// A log showed the transfer of a snapshot to the node that caught up.
    SENDS_SNAPSHOT("no log shows that a snapshot was sent"),

    /// The node that had caught up became the leader.
    RETURNED_NODE_LEADS("that node did not become the leader"),

    /// The checks of the run are known to notice the mistake. Ordeal cannot tell that of a check that the user has programmed.
    IS_JUDGED("the run provokes it, but its checks may not notice it"),

    KNOWS_LEADER("the system does not tell its leader"),

    /// The system elects, or another node has served while the leader was isolated.
    FAILS_OVER("no other node took over while the leader was isolated"),

    /// The system elects, or the other nodes have acknowledged a change while one was isolated.
    MAJORITY_WRITES("the other nodes acknowledged no write while one was isolated"),

    /// If one more node is isolated, a majority remains, although some nodes may have been lost for good.
    CAN_SPARE_NODE("too few nodes were left after others had been lost for good"),

    /// The clients of a node that was cut off did not fail over to another node.
    CLIENTS_STAY("the clients of an isolated node got their answers from other nodes"),

    /// Probes may use keys that the load never overwrites.
    HAS_FRESH_KEYS("the run has only the keys of its load, which overwrites them"),

    /// A compare-and-set that expected no value was answered.
    SETS_IF_ABSENT("no such compare-and-set was answered"),

    /// The user has not taken back the promise that numbered requests make.
    DEDUPLICATES("the description has  deduplicates: false"),

    /// The checks of the workload would notice that a change has taken effect twice.
    SHOWS_SECOND_EFFECT(
            "these checks would not show it: run register or counter, with linearizable reads"),

    /// A read would show that a change has not taken effect.
    SHOWS_MISSING_EFFECT("no read would show it: run register or counter, with linearizable reads"),

    /// Before the load, a node took the requests of the clients that a probe had added, and these could be sent again.
    REPEATS_REQUESTS("no request of a new client was acknowledged and could be sent again"),

    /// The user has not said that the system changes its members by itself.
    KEEPS_MEMBERS("the system has  changes_by_itself: true"),

    /// A requested fault can remove or demote any node, and no fault that damages files keeps it from coming first.
    HOLDS_CHANGE(
            "no removal of a member lasted long enough: use --faults membership, without file or disk:flip"),

    RESTARTS_MEMBER("restarts a node", "kill"),

    TAKES_FOLLOWER_AWAY("takes a follower away", "partition or kill"),

    /// The cluster can commit a removal while a further node is away.
    COMMITS_WITHOUT_NODE("three nodes cannot remove one while another is away: use --nodes 5"),

    /// The probe has made its opportunity. It is not tried again, so its failure leaves the mistake out.
    FINISHES_PROBE("the operations that aim at it did not get through"),

    /// The plan has the probes of retries and members.
    PROBES_PROMISES("the plan has no operations that aim at it"),

    /// The check of availability applies to the nodes and the load of the run.
    ASKS_ALL_REPLICAS(
            "it needs three or more nodes that all take clients, and the load of an ordinary run"),

    /// The system has declared its availability, or a failover from which that follows.
    PROMISES_SERVICE("the system does not promise it: add failover: true; in Java, failover(true)"),

    /// A requested fault can crash, pause or cut off a minority with the leader.
    TAKES_LEADER_AWAY("takes the leader away", "partition or kill"),

    CUTS_ONE_WAY("cuts one direction", "partition:one-way"),

    LEAVES_BRIDGE("leaves a bridge", "partition:bridge"),

    /// No strike may have left a node without its data, its vote or a working disk.
    KEEPS_NODES_INTACT(
            "a fault may have disabled a node for good: test it in a run without that fault"),

    /// A removal lasted until the other nodes had served beside the removed one.
    OUTLASTS_REMOVAL(
            "no removed node kept running for long: use --faults membership,kill without --pace"),

    /// The runner sends the operations, and so can aim them at an isolated node.
    CHOOSES_OPERATIONS(
            "the test's own clients choose the operations, so Ordeal cannot aim any at it"),

    /// The plan has the probe before the load, as a new one from `ordeal run` does.
    HAS_PROBES("the plan has no operations that aim at it"),

    /// The plan has probes for its strikes, and is not shrunk.
    PROBES_STRIKES("the plan has no operations that aim at it"),

    /// The plan has a strike after which a node must catch up, and is not shrunk.
    PROBES_CATCH_UP("the plan has no operations that aim at it"),

    /// A requested fault can divide the nodes into two groups of about the same size.
    CUTS_IN_HALVES("no requested fault divides the nodes into halves"),

    /// A requested fault ends processes, so that a probe may restart a node.
    RESTARTS_NODES("no requested fault restarts a node"),

    /// The runner knew the hardest cases below. The records of 0.7.0 and earlier lack this premise.
    PROBES_HARDEST_CASES("the probes of that release left out its hardest case"),

    /// The leader was cut off from all other nodes.
    CUTS_LEADER_ALONE("the leader was not cut off alone"),

    /// It was cut off in a group of each [size that matters][Quorum#listLeaderSides].
    CUTS_LEADER_WITH_FOLLOWERS("the leader was not cut off together with a follower"),

    /// After a crash of all nodes, the others acknowledged a change before the old leader returned.
    KEEPS_OLD_LEADER_DOWN("the old leader did not stay down after a crash"),

    /// After a crash of all nodes, a quorum served in which only the old leader had got the last writes.
    NEEDS_LEADERS_WRITE("no write depended on the leader's own copy"),

    /// The same after a power failure.
    NEEDS_LEADERS_SYNC("no write depended on the leader's own disk"),

    /// The node that got a snapshot had kept running, and so had an old state in its memory.
    INSTALLS_OVER_OLD_STATE("the node had no old state in its memory"),

    /// A node was restarted right after it had got a snapshot, and then answered reads as the leader.
    RESTARTS_AFTER_SNAPSHOT("no node was read after a snapshot and a restart"),

    /// A leader that received nothing could still open connections, and send over them.
    KEEPS_DEAF_LEADER_CONNECTED("a leader that hears nobody could not reconnect"),

    /// A bridge left the leader without a majority, while a node that was needed for an election still heard it.
    LEAVES_LEADER_IN_MINORITY("the leader may have kept a majority");

    private final String whyNot;
    private final String remedy;

    Premise(String whyNot) {
        this.whyNot = whyNot;
        remedy = whyNot;
    }

    /// A premise that only needs a fault.
    ///
    /// @param effect what that fault does
    /// @param faults the entries of `--faults` that do it
    Premise(String effect, String faults) {
        whyNot = "no requested fault %s, as --faults %s does".formatted(effect, faults);
        remedy = "add --faults " + faults;
    }

    /// The option that meets it, or else why it is not met.
    public String remedy() {
        return remedy;
    }

    /// Says why a mistake was not tested if this premise does not hold.
    public String whyNot() {
        return whyNot;
    }

    /// Whether it is about one of the hardest cases of a mistake. Without it, the run has tested the mistake only in part. A goal
    /// lists such a premise if its plan has a probe for the case, or if the case does not exist in its cluster.
    public boolean isHardestCase() {
        return switch (this) {
            case PROBES_HARDEST_CASES,
                    CUTS_LEADER_ALONE,
                    CUTS_LEADER_WITH_FOLLOWERS,
                    KEEPS_OLD_LEADER_DOWN,
                    NEEDS_LEADERS_WRITE,
                    NEEDS_LEADERS_SYNC,
                    INSTALLS_OVER_OLD_STATE,
                    RESTARTS_AFTER_SNAPSHOT,
                    KEEPS_DEAF_LEADER_CONNECTED,
                    LEAVES_LEADER_IN_MINORITY ->
                    true;
            default -> false;
        };
    }

    /// Selects the case in which the leader alone makes this mistake before a crash.
    static Premise selectLeadersCopy(Mistake mistake) {
        return mistake == Mistake.UNSYNCED_WRITE ? NEEDS_LEADERS_SYNC : NEEDS_LEADERS_WRITE;
    }

    /// Whether a setting decides it that turns a check off. The verdict names such a premise before any other.
    boolean isSetting() {
        return this == DEDUPLICATES || this == KEEPS_MEMBERS;
    }

    /// Whether the user decides it by the choice of nodes, faults, settings and checks, and so needs no reminder in the verdict.
    boolean isUsersChoice() {
        return switch (this) {
            case HAS_REPLICAS,
                    ISOLATES_LEADER,
                    ISOLATES_FOLLOWER,
                    CUTS_LEADER,
                    CUTS_FOLLOWER,
                    KILLS_ALL,
                    CUTS_ALL_POWER,
                    TAKES_NODE_AWAY,
                    MAY_PROLONG_STRIKES,
                    CAN_REPLACE_LEADER,
                    SENDS_SNAPSHOT,
                    SHOWS_SECOND_EFFECT,
                    SHOWS_MISSING_EFFECT,
                    HOLDS_CHANGE,
                    RESTARTS_MEMBER,
                    TAKES_FOLLOWER_AWAY,
                    COMMITS_WITHOUT_NODE,
                    CUTS_IN_HALVES,
                    RESTARTS_NODES,
                    PROBES_HARDEST_CASES,
                    CUTS_LEADER_ALONE,
                    CUTS_LEADER_WITH_FOLLOWERS,
                    KEEPS_OLD_LEADER_DOWN,
                    NEEDS_LEADERS_WRITE,
                    NEEDS_LEADERS_SYNC,
                    INSTALLS_OVER_OLD_STATE,
                    RESTARTS_AFTER_SNAPSHOT,
                    KEEPS_DEAF_LEADER_CONNECTED,
                    LEAVES_LEADER_IN_MINORITY,
                    ASKS_ALL_REPLICAS,
                    PROMISES_SERVICE,
                    TAKES_LEADER_AWAY,
                    CUTS_ONE_WAY,
                    LEAVES_BRIDGE,
                    OUTLASTS_REMOVAL,
                    IS_JUDGED ->
                    true;
            case KNOWS_LEADER,
                    KEEPS_NODES_INTACT,
                    FAILS_OVER,
                    MAJORITY_WRITES,
                    CAN_SPARE_NODE,
                    CLIENTS_STAY,
                    HAS_FRESH_KEYS,
                    SETS_IF_ABSENT,
                    CHOOSES_OPERATIONS,
                    DEDUPLICATES,
                    REPEATS_REQUESTS,
                    KEEPS_MEMBERS,
                    FINISHES_PROBE,
                    PROBES_PROMISES,
                    RETURNED_NODE_LEADS,
                    HAS_PROBES,
                    PROBES_STRIKES,
                    PROBES_CATCH_UP ->
                    false;
        };
    }
}
