package dev.ordeal.nemesis.system;

/// When a system must serve although some of its nodes are away. The check `progress` holds it to that.
///
/// ```java
/// Availability.MAJORITY.underPartialPartitions()
/// ```
///
/// @param quorum how many nodes must be healthy and connected. A smaller number than a majority stands for a majority
/// @param coversPartialPartitions whether it also serves if another node reaches only some of these nodes, or only in one direction
/// @param coversRemovedNodes whether it also serves beside a node that was removed from the members and keeps running
public record Availability(
        int quorum, boolean coversPartialPartitions, boolean coversRemovedNodes) {
    /// A majority serves while each other node is down, paused, or cut off in both directions, as in textbook Raft.
    public static final Availability MAJORITY = ofQuorum(0);

    /// The system promises nothing until all faults are healed.
    public static final Availability NONE = ofQuorum(Integer.MAX_VALUE);

    /// Returns the promise of a system that needs more nodes than a majority.
    public static Availability ofQuorum(int nodes) {
        return new Availability(nodes, false, false);
    }

    /// Extends the promise to partial partitions, as PreVote and CheckQuorum do.
    public Availability underPartialPartitions() {
        return new Availability(quorum, true, coversRemovedNodes);
    }

    /// Returns the same promise of availability, which then also holds while a node that was removed from the members keeps running.
    public Availability besideRemovedNodes() {
        return new Availability(quorum, coversPartialPartitions, true);
    }
}
