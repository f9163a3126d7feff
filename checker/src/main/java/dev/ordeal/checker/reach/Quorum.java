package dev.ordeal.checker.reach;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How many nodes a cluster needs to serve. The runner and the judge derive the hardest cuts and crashes from it.
///
/// @param nodes the number of voters
/// @param lostNodes how many of the nodes are gone for good
/// @param size a majority, unless the system has declared that it needs more
/// @param isPromised whether the system has declared that so many nodes serve
public record Quorum(int nodes, int lostNodes, int size, boolean isPromised) {
    /// Returns the quorum that a system has promised, or else a majority.
    ///
    /// @param promise null if the system promises nothing while a fault is in force
    public static Quorum of(int nodes, int lostNodes, @Nullable ServicePromise promise) {
        return promise == null
                ? new Quorum(nodes, lostNodes, nodes / 2 + 1, false)
                : new Quorum(
                        nodes - promise.learners().size(),
                        lostNodes,
                        promise.quorum(),
                        promise.isDeclared());
    }

    /// Whether the other nodes are a quorum while so many are away.
    public boolean remainsWithout(int awayNodes) {
        return nodes - lostNodes - awayNodes >= size;
    }

    /// Lists the sizes of the groups in which the leader must be cut off, besides alone. The largest minority shows a leader that
    /// waits for too few followers. Half of an even cluster shows a system that takes a half for a majority.
    public List<Integer> listLeaderSides() {
        return Stream.of((nodes - 1) / 2, nodes / 2).filter(side -> side > 1).distinct().toList();
    }

    /// Whether two quorums may have nothing but the leader in common, so that a write may depend on the leader's own copy.
    public boolean mayOverlapInOneNode() {
        return isPromised && lostNodes == 0 && 2 * size == nodes + 1;
    }
}
