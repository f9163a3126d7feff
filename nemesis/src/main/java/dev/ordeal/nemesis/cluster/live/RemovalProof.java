package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.NodeStatus;
import org.jspecify.annotations.Nullable;

/// Decides when a removed node may lose its data, whatever faults are in force.
///
/// An empty node grants its vote to anybody. A member that has missed the removal still counts that vote, and could be elected with it
/// although it lacks acknowledged writes. That is impossible once a majority of the remaining voters has an entry that follows the
/// removal: those who lack it and the empty node are then too few for a majority of the old voters. A write shows that, if one leader
/// has acknowledged it between two of its lists without the node.
final class RemovalProof {
    private final NodeId removed;

    /// The first of the current leader's lists without the node; null if the latest list has it.
    private @Nullable NodeStatus firstList;

    private long listedNanos;

    /// When that leader acknowledged a write that was sent after its first list.
    private long writtenNanos = Long.MAX_VALUE;

    private boolean holds;

    RemovalProof(NodeId removed) {
        this.removed = removed;
    }

    boolean holds() {
        return holds;
    }

    /// Notes the members of the newest leader, which was asked at `askedNanos`.
    void noteList(NodeStatus leader, long askedNanos, long nowNanos) {
        if (leader.lists(removed)) {
            firstList = null;
            holds = false;
        } else if (firstList != null
                && firstList.node().equals(leader.node())
                && firstList.term() == leader.term()) {
            holds |=
                    askedNanos >= writtenNanos
                            && askedNanos - listedNanos >= MemberSteps.SPREAD_TIME.toNanos();
        } else {
            firstList = leader;
            listedNanos = nowNanos;
            writtenNanos = Long.MAX_VALUE;
        }
    }

    /// Notes that a node has just acknowledged a write.
    void noteWrite(NodeId node, long sentNanos, long nowNanos) {
        if (firstList != null && firstList.node().equals(node) && sentNanos >= listedNanos) {
            writtenNanos = Math.min(writtenNanos, nowNanos);
        }
    }
}
