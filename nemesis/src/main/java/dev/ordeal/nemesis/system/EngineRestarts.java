package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/// The restarts of containers that belong to a run. Ordeal applies their restart policies in place of the engine, which would start a
/// container again before its exit code and the end of its log could be read.
public interface EngineRestarts {
    /// What the engine has left to Ordeal for one node.
    ///
    /// @param earlierExitCodes of the exits after which the engine has started the node again itself, the oldest first
    record Handover(RestartPolicy policy, List<Integer> earlierExitCodes) {
        public static final Handover NONE = new Handover(RestartPolicy.NO, List.of());
    }

    RestartPolicy readPolicy(NodeId node) throws IOException;

    /// Removes the policy from the node's container. A restart that is [due][#isRestarting] still happens.
    void removePolicy(NodeId node) throws IOException;

    /// Whether the node has exited, and the engine is waiting to start it again.
    boolean isRestarting(NodeId node) throws IOException;

    /// Lists the codes of the exits after which the engine has started the node again, the oldest first.
    List<Integer> listEarlierExitCodes(NodeId node) throws IOException;

    /// Returns the code with which the node has exited; empty if it runs.
    OptionalInt readExitCode(NodeId node) throws IOException;
}
