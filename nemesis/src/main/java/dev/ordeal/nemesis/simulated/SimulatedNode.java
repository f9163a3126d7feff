package dev.ordeal.nemesis.simulated;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Membership.Change;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One process of a simulated system: a state machine in virtual time. The simulator drives it, and it acts through its [Host].
///
/// ```
/// receive*, request*, replies*, timers*   everything that has arrived since the last step
/// taken                                   the step ends
/// (awaitsSync: the time of a sync passes, in which what comes waits)
/// settle                                  the written data is synced, and dependent effects follow
/// ```
///
/// A tick is a step too: `tick`, then the sync if there is one to await, then `settle`.
///
/// One thread. If a process is killed within a step, a method of its host throws an exception, which the process must not catch.
/// Any other exception is an error of the process, and the simulator records it as a broken rule; but an [IOException] after its
/// disk was full ends it, like a real process.
public interface SimulatedNode extends AutoCloseable {
    /// Receives a message from another node. Replies are lost if the sender's process has ended.
    void receive(NodeId from, Object message, Consumer<Object> reply) throws IOException;

    /// Accepts a request at the moment of its arrival, even while the node is busy. It comes from a client, or another node [forwarded
    /// it][Host.Peer#call]. Returns the object for [#request] in the next step; null if the response was given.
    default @Nullable Object admit(
            Object request, boolean fromClient, long timeoutNanos, Consumer<Object> onResponse) {
        return request;
    }

    /// Handles a request that was accepted.
    void request(Object admitted, Consumer<Object> onResponse) throws IOException;

    /// Ends the input of a step.
    default void taken() throws IOException {}

    /// Advances the node's clock by one tick, or by at most as many as are [quiet][#quietTicks].
    default void tick(int passed) throws IOException {}

    /// The number of following ticks that have no effect. More of them make the simulation faster.
    default int quietTicks() {
        return 0;
    }

    /// Whether the node must wait for its disk to sync. Called after each step.
    boolean awaitsSync();

    /// Syncs the written data, and carries out the effects that had to wait, at the end of each step and after the time of its sync.
    void settle() throws IOException, InterruptedException;

    /// The node's own status: role, term, leader.
    NodeStatus status();

    /// Whether the node says it is leader. Called much more often than [#status].
    default boolean leads() {
        return status().leads();
    }

    /// Begins or ends an election storm, in which the node always uses the shortest election time-out.
    default void storm(boolean on) {
        throw new UnsupportedOperationException("the system draws no election timeouts");
    }

    /// Whether the node reports an election storm.
    default boolean storms() {
        return false;
    }

    /// Adds or removes a member, or transfers leadership, for an administrator, who learns whether it did; false: it may still happen.
    default void administer(Change change, Consumer<Boolean> onAnswer) throws IOException {
        throw new UnsupportedOperationException("the system has no requests of administrators");
    }

    /// Ends the process without visible effects: it sends and writes nothing more, except its evidence.
    @Override
    void close() throws IOException;
}
