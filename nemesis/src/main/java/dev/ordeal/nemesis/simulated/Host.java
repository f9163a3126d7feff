package dev.ordeal.nemesis.simulated;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Moment;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// The machine of a [SimulatedNode], and its connections to the other nodes.
public interface Host {
    NodeId id();

    /// The disk, which survives the process.
    SimulatedDisk disk();

    /// The links to all other nodes, in the order of their names.
    List<Peer> peers();

    /// The node's own clock in nanoseconds. It never goes back. It may be fast, slow or stopped, and continues during a pause.
    LongSupplier clock();

    /// Random numbers of the process. Each call returns a new generator.
    RandomGenerator random();

    /// Runs a task of the node after a delay, in its own step, unless the process has ended by then.
    void after(long nanos, Task task);

    /// Runs slow work, such as writing a large file, outside the node's steps. After the time of several syncs the node takes a step.
    void inBackground(Runnable task);

    /// Whether there is an election storm when the process starts. Later, [SimulatedNode#storm] reports its beginning and end.
    boolean storm();

    /// The node has reached a moment, at which a fault may strike it. If that ends the process, this method throws an exception.
    void reach(Moment moment);

    /// Logs a line. A run looks at it as at the output of a real node, to see whether a snapshot was sent.
    default void log(String line) {}

    /// A task of a node.
    @FunctionalInterface
    interface Task {
        void run() throws java.io.IOException;
    }

    /// A link to another node. Whichever process runs there receives the messages.
    interface Peer {
        NodeId node();

        /// Sends a message, which may be late, lost or repeated. Each reply comes in a step of this node, unless the process has ended.
        void send(Object message, Consumer<Object> onReply);

        /// Sends a message without a reply.
        default void send(Object message) {
            send(
                    message,
                    reply -> {
                        throw new IllegalStateException(
                                "a reply to " + message + ", which wants none");
                    });
        }

        /// Forwards a client's request, which arrives at most once. The response, or its [replacement][Deployment#none], is received as
        /// soon as it arrives, even while the node waits for its disk.
        void call(Object request, long timeoutNanos, Consumer<Object> onResponse);
    }
}
