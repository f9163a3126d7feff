package dev.ordeal.checker.reach;

/// A precondition for testing a [Mistake], which is a class of bugs. The plan decides most of them, and the [Goal] lists those that hold. The
/// record decides the others. Records store the names of the constants.
public enum Premise {
    HAS_REPLICAS("it needs three or more nodes that serve clients"),

    /// A requested fault can cut off or pause a minority with the leader.
    ISOLATES_LEADER("no requested fault isolates the leader, as --faults partition or pause does"),

    /// The same for a minority without the leader.
    ISOLATES_FOLLOWER(
            "no requested fault isolates a follower, as --faults partition or pause does"),

    /// A requested fault can cut off a minority with the leader, in both directions.
    CUTS_LEADER("no requested fault cuts the leader off, as --faults partition does"),

    /// The same for a minority without the leader.
    CUTS_FOLLOWER("no requested fault cuts a follower off, as --faults partition does"),

    KILLS_ALL("no requested fault kills all nodes together, as --faults kill does"),

    CUTS_ALL_POWER("no requested fault cuts the power of all nodes, as --faults power does"),

    /// A requested fault can cut off, crash or pause a minority of the nodes.
    TAKES_NODE_AWAY("no requested fault takes one node away, as --faults partition or kill does"),

    /// The user has not fixed the length of the faults.
    MAY_PROLONG_STRIKES("its probe must prolong a fault: leave out --pace"),

    /// The system can transfer its leadership, or a requested fault can take the leader away.
    CAN_REPLACE_LEADER(
            "that node must become the leader: add --faults partition or kill, or a transfer under members (in Java, transferLeadership(…))"),

    /// A log showed the transfer of a snapshot to the node that caught up.
    SENDS_SNAPSHOT("no log shows that a snapshot was sent"),

    /// The node that had caught up became the leader.
    RETURNED_NODE_LEADS("that node did not become the leader"),

    /// The checks of the run are known to notice the mistake. Ordeal cannot tell that of a check that the user has programmed.
    IS_JUDGED("the run probes it, but its checks may not notice it"),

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

    /// The runner sends the operations, and so can aim them at an isolated node.
    CHOOSES_OPERATIONS("the test's own clients choose the operations, so no probe can be sent"),

    /// The plan has the probe before the load, as a new one from `ordeal run` does.
    HAS_PROBES("the plan has no probe for it"),

    /// The plan has probes for its strikes, and is not shrunk.
    PROBES_STRIKES("the plan has no probe for it"),

    /// The plan has a strike after which a node must catch up, and is not shrunk.
    PROBES_CATCH_UP("the plan has no probe for it");

    private final String whyNot;

    Premise(String whyNot) {
        this.whyNot = whyNot;
    }

    /// Says why a mistake was not tested if this premise does not hold.
    public String whyNot() {
        return whyNot;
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
                    IS_JUDGED ->
                    true;
            case KNOWS_LEADER,
                    FAILS_OVER,
                    MAJORITY_WRITES,
                    CAN_SPARE_NODE,
                    CLIENTS_STAY,
                    HAS_FRESH_KEYS,
                    SETS_IF_ABSENT,
                    CHOOSES_OPERATIONS,
                    RETURNED_NODE_LEADS,
                    HAS_PROBES,
                    PROBES_STRIKES,
                    PROBES_CATCH_UP ->
                    false;
        };
    }
}
