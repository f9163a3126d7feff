package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.TestCommand;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The [test commands][TestCommand] in the containers of a project that is set up for Antithesis.
public interface TestTemplates {
    List<TestCommand> commands();

    /// Returns the command's own container or, if that does not run, another one with the same command: a one-shot service may share its image with the client.
    Optional<NodeId> runningContainerOf(TestCommand command);

    /// Notes that a command has exited by itself, with any code.
    void completed(TestCommand command);

    /// The nodes that a fault must not hit. A container that only drives the others keeps what they have acknowledged, and is not written
    /// to survive a crash.
    Set<NodeId> sparedBy(Fault fault);

    /// Tells the user which commands have not run. Call it after the last command.
    void noteLeftOut();
}
