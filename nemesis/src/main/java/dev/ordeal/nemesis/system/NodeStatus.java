package dev.ordeal.nemesis.system;

import static java.util.Comparator.comparingLong;

import dev.ordeal.nemesis.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;

/// The status that a node reports: its starts (the incarnation), its view of the cluster, and its progress.
///
/// @param role in the system's words: `leader`, `follower`, …
/// @param digest of the state after `appliedIndex`
/// @param voters of the newest configuration in its log, committed or not; `learners` are members that do not vote yet
/// @param storms whether it always uses the shortest election time-out
public record NodeStatus(
        NodeId node,
        long incarnation,
        String role,
        long term,
        Optional<NodeId> leader,
        long commitIndex,
        long appliedIndex,
        long lastIndex,
        String digest,
        SortedSet<NodeId> voters,
        SortedSet<NodeId> learners,
        boolean storms) {
    /// The status of a node that reports only its leader, the term and the end of its log; unknown parts are 0.
    public static NodeStatus of(NodeId node, boolean leads, long term, long index) {
        String role = leads ? "leader" : "follower";
        Optional<NodeId> leader = leads ? Optional.of(node) : Optional.empty();
        SortedSet<NodeId> none = Collections.emptySortedSet();
        return new NodeStatus(
                node, 0, role, term, leader, index, index, index, "", none, none, false);
    }

    public NodeStatus withVoters(SortedSet<NodeId> members) {
        return withMembers(members, learners);
    }

    public NodeStatus withMembers(SortedSet<NodeId> newVoters, SortedSet<NodeId> newLearners) {
        return new NodeStatus(
                node,
                incarnation,
                role,
                term,
                leader,
                commitIndex,
                appliedIndex,
                lastIndex,
                digest,
                newVoters,
                newLearners,
                storms);
    }

    /// Whether a node is among the voters or the learners.
    public boolean lists(NodeId member) {
        return voters.contains(member) || learners.contains(member);
    }

    public boolean leads() {
        return role.equals("leader");
    }

    /// The leader with the highest term: an isolated one does not know yet that another was elected. Of equal terms the first counts.
    public static Optional<NodeStatus> newestLeader(Collection<NodeStatus> nodes) {
        return nodes.stream().filter(NodeStatus::leads).max(comparingLong(NodeStatus::term));
    }
}
