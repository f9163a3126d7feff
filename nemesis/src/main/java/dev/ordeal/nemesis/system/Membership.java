package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// A system whose members can change while it runs. The faults `membership` and `replacement` need it, and [Leadership] too.
public interface Membership extends Leadership {
    /// Requests a change from a node, and returns whether the node confirms it; false: it may still happen.
    boolean change(Placement by, Change change, Duration timeout) throws Exception;

    /// Describes the start of a node that was removed, and joins again without its data. By default it is the usual launch, with a
    /// placement that [joins][Placement#joins].
    ///
    /// @param leader the node that leads at the moment
    default Launch launchToJoin(Placement node, NodeId leader) {
        SortedSet<NodeId> others = new TreeSet<>(node.members());
        others.remove(node.id());
        return ((TestedSystem) this)
                .launch(
                        new Placement(
                                node.id(),
                                others,
                                node.addresses(),
                                node.listen(),
                                node.directory(),
                                node.routes(),
                                node.container(),
                                node.firstStart()));
    }

    /// Why leadership cannot be transferred; empty if it can.
    default Optional<String> whyNoTransfer() {
        return Optional.empty();
    }

    sealed interface Change {
        /// Adds a member, which other nodes reach at this address.
        record Add(NodeId node, Address address) implements Change {}

        record Remove(NodeId node) implements Change {}

        /// Transfers leadership to a member.
        record Transfer(NodeId to) implements Change {}
    }
}
