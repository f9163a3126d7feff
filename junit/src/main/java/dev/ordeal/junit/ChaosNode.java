package dev.ordeal.junit;

import dev.ordeal.nemesis.system.Address;
import dev.ordeal.nemesis.system.Attached.State;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.testcontainers.containers.GenericContainer;

/// A node that a test has started, and that faults may affect. Every method blocks until its effect is complete.
public interface ChaosNode {
    /// A container of Testcontainers, such as a `@Container` field. After a kill and a restart its published ports may be
    /// different, so the test should also ask [#address()] again.
    ///
    /// @param port the port inside the container on which it answers; it must be exposed
    static ChaosNode of(GenericContainer<?> container, int port) {
        return new ContainerNode(container, port);
    }

    /// A process of this machine. [#kill()] ends it, or the one that has followed it; if nobody does, it ends with this JVM.
    ///
    /// @param start starts the process again after it was killed, with its data
    static ChaosNode of(Process process, Callable<Process> start, Address address) {
        return new ProcessNode(process, start, address, null);
    }

    /// A process of this machine whose links partitions can cut.
    ///
    /// @param start starts the process again after it was killed, with its data
    /// @param links those through which the processes reach each other
    static ChaosNode of(
            Process process, Callable<Process> start, Address address, ChaosLinks links) {
        return new ProcessNode(process, start, address, links);
    }

    /// The address on which the node answers.
    Address address();

    void kill() throws IOException;

    void start() throws IOException;

    void pause() throws IOException;

    void resume() throws IOException;

    State state() throws IOException;

    /// How the node ended, if it is down: `exit code 2`; empty if the test ended it on purpose.
    default String exit() throws IOException {
        return "it no longer runs";
    }

    /// What the node has written to its log; empty if that is unknown.
    default String log() throws IOException {
        return "";
    }

    /// Why messages from other nodes to it cannot be blocked; empty if they can.
    default Optional<String> whyNoCuts() {
        return Optional.of("cutting links needs containers, or ChaosLinks for processes");
    }

    /// Blocks messages from the other node to this one.
    default void cutFrom(ChaosNode other) throws IOException {
        throw new UnsupportedOperationException();
    }

    default void openTo(ChaosNode other) throws IOException {
        throw new UnsupportedOperationException();
    }

    /// Whether this node can connect to the other.
    default boolean reaches(ChaosNode other) throws IOException {
        throw new UnsupportedOperationException();
    }
}
