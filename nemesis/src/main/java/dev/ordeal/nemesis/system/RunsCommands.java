package dev.ordeal.nemesis.system;

/// A system that runs commands on the machines of its cluster, such as one that tells whether a node is ready.
public interface RunsCommands {
    /// Called once, before the first node starts.
    void runCommandsIn(Shells shells);
}
