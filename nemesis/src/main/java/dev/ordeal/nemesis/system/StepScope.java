package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/// What the code of a [FaultStep] knows about the cluster while it runs at one node.
public interface StepScope {

    /// The node at which the step runs.
    NodeId node();

    /// Returns the node that has this role in the strike; the first one if several have it.
    ///
    /// @throws IOException if no node has it, for example because no leader is elected in time
    NodeId find(FaultStep.Role role) throws IOException;

    /// The placement of a node as seen from this machine, where clients connect.
    Placement outside(NodeId node);

    /// The placement of a node as it sees itself, with the addresses at which it reaches the others.
    Placement inside(NodeId node);

    /// The placement of a node as seen by the commands of [#shell].
    Placement seenByCommands(NodeId node);

    /// Runs commands on the machine of the step's node, also while that node is down.
    Shell shell();

    /// The time limit of one attempt.
    Duration timeout();

    /// The values that steps keep for the later steps of the same strike, by name. It may be changed.
    Map<String, String> kept();
}
