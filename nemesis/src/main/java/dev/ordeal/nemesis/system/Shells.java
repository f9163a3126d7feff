package dev.ordeal.nemesis.system;

import dev.ordeal.nemesis.NodeId;

/// The machines of a cluster, as commands of the user find them.
public interface Shells {
    /// The machine of a node, where `localhost` reaches it.
    Shell shell(NodeId node);

    /// The same for commands that need the node to run, as with `docker exec`. They fail with an `IOException` if it ends under them.
    default Shell exec(NodeId node) {
        return shell(node);
    }

    /// A machine that reaches all nodes, and that no fault hits.
    Shell clientShell();

    /// Returns how to start a client program on this machine, so that it can follow the addresses that the nodes advertise.
    default Shell.Job adaptClientProgram(Shell.Job program) {
        return program;
    }

    /// The addresses and directories of a node, as commands on these machines reach them.
    Placement seenByCommands(NodeId node);
}
