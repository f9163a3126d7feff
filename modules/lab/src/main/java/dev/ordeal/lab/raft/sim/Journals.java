package dev.ordeal.lab.raft.sim;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.node.member.Journal;
import java.io.IOException;

/// Makes the journals in which the members of a simulation record their events.
@FunctionalInterface
interface Journals {
    /// Opens the journal of a new process.
    Journal open(NodeId node, int incarnation) throws IOException;
}
