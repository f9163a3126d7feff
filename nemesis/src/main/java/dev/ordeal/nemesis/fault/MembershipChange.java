package dev.ordeal.nemesis.fault;

/// The changes of the members that a fault can make.
public enum MembershipChange {
    REMOVE_ONE,
    REMOVE_LEADER,
    TRANSFER,
    /// Several nodes are removed and added repeatedly, through every node that says it leads.
    SEVERAL,
    /// One node is removed, and added again at once with an empty disk. The fault is [Replacement].
    REPLACE,
    /// One node stays a member, but loses its vote.
    DEMOTE;

    /// Whether the nodes that it hits are no voters for some time.
    public boolean takesVotes() {
        return this != TRANSFER;
    }
}
