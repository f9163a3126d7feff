package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.util.List;

/// A system whose nodes may have to be bootstrapped or joined after their first start.
public interface FormsCluster {
    /// The nodes that have been started so far.
    interface Started {
        List<NodeId> nodes();

        /// The placement of a node as it sees itself.
        Placement inside(NodeId node);

        /// The placement of a node as seen from this machine.
        Placement outside(NodeId node);

        /// The nodes that claim to lead. Empty unless the system has [Leadership].
        List<NodeStatus> leaders() throws InterruptedException;

        /// Returns a clause for the user that says why there are no [#leaders].
        String explainNoLeader();

        /// Repeats the attempt until it succeeds. The start fails if that takes too long, or if a node exits.
        ///
        /// @param failure how the error message then begins
        <T> T await(String failure, Attempt<T> attempt) throws InterruptedException;

        /// Announces that the node's later starts have another command than its first one.
        void changeCommand(NodeId node);
    }

    interface Attempt<T> {
        /// Tries once, and throws an `IOException` with the reason if it has not succeeded.
        T run() throws IOException, InterruptedException;
    }

    /// Called whenever further nodes have become ready, before those that [wait for them][Launch#after] are started.
    void afterFirstStart(Started cluster) throws InterruptedException;
}
