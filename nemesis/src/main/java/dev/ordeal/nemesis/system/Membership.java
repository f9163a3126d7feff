package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// A system whose members can change while it runs. The faults `membership` and `replacement` need it, and [Leadership] too.
public interface Membership extends Leadership {
    /// Requests a change from a node, and returns whether the node confirms it; false: it may still happen.
    boolean change(Placement by, Change change, Duration timeout) throws Exception;

    /// Asks a node to turn a voter into a learner, and returns whether the node confirms it. [Change.Add] must promote a learner.
    default boolean demote(Placement by, NodeId voter, Duration timeout) throws Exception {
        return false;
    }

    /// Whether a new member can be a learner for any time: [#addLearner] adds it, and only a [Change.Add] promotes it. Without a way to
    /// [demote][#demote] a voter, Ordeal then makes a learner by removing a node and adding it again.
    default boolean addsLearners() {
        return false;
    }

    /// Asks a node to add a member that does not vote, and returns whether the node confirms it. It must not promote a learner.
    default boolean addLearner(Placement by, Change.Add addition, Duration timeout)
            throws Exception {
        return false;
    }

    /// The nodes that are learners throughout a run. One that starts as a voter is made a learner before the load.
    default List<NodeId> permanentLearners() {
        return List.of();
    }

    /// Adds the voters and learners to the status of a leader. Only a system whose [#status] leaves them out needs to override it.
    default NodeStatus addMembersTo(NodeStatus status, Placement leader, Duration timeout)
            throws IOException {
        return status;
    }

    /// Whether a node that was removed can be added again with its data. Otherwise it is wiped and [launched anew][#launchToJoin].
    default boolean rejoinsWithData() {
        return true;
    }

    /// Whether the system adds, promotes or removes nodes without a request. Ordeal then does not check that its own changes stay.
    default boolean changesMembersByItself() {
        return false;
    }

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
                                node.firstStart(),
                                node.wipes()));
    }

    /// Why leadership cannot be transferred; empty if it can.
    default Optional<String> whyNoTransfer() {
        return Optional.empty();
    }

    /// Why members cannot be removed and added; empty if they can.
    default Optional<String> whyNoRemoval() {
        return Optional.empty();
    }

    /// Why voters cannot be [demoted][#demote]; empty if they can.
    default Optional<String> whyNoDemotion() {
        return Optional.of(((TestedSystem) this).name() + " cannot turn a voter into a learner");
    }

    sealed interface Change {
        /// Adds a member, which other nodes reach at this address.
        record Add(NodeId node, Address address) implements Change {}

        record Remove(NodeId node) implements Change {}

        /// Transfers leadership to a member.
        record Transfer(NodeId to) implements Change {}
    }
}
