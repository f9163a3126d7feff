package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;

/// The machines of a cluster, as commands of the user find them.
public interface Shells {
    /// The machine of a node, where `localhost` reaches it.
    Shell shell(NodeId node);

    /// A machine that reaches all nodes, and that no fault hits.
    Shell clientShell();

    /// The addresses and directories of a node, as commands on these machines reach them.
    Placement seenByCommands(NodeId node);
}
