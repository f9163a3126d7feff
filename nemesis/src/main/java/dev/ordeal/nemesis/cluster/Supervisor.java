package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.Trigger;
import java.util.List;
import java.util.function.Consumer;

/// What a [NodeHost] can do that answers the system calls of its nodes.
public interface Supervisor {
    /// Sets the speed of the links and disks of these nodes, and plans the branches.
    void apply(Timing timing, List<NodeId> nodes);

    /// Stops counting system calls as those of the first start.
    void endStart();

    /// Lets the short waits of idle threads time out late by up to this time; 0 makes all timers exact.
    void setIdleSlack(long nanos);

    /// Stops counting them as those of the load.
    void endLoad();

    /// The system calls of all programs so far.
    long systemCalls();

    /// The deadlocks and serialization failures in all decoded responses so far.
    long abortedTransactions();

    /// Stops the node that reaches a trigger, until it is [released][#release].
    ///
    /// @param fromNanos earlier events do not count
    /// @param onStop must not block
    Cancellable arm(Trigger trigger, long fromNanos, Consumer<NodeId> onStop);

    void release(NodeId node);

    /// See [Cluster#watchWrites].
    void watchWrites();

    /// See [Cluster#writesBetween].
    List<Link> writesBetween(long fromNanos, long toNanos);

    /// Gives the call at which a node is stopped a fault; nothing happens if there is none.
    void strike(Injection.AtCall injection);

    boolean isInForce(Injection.AtCall injection);

    /// Lifts it from all calls that have it.
    void heal(Injection.AtCall injection);

    /// Holds the thread that is stopped at a place on a node; nothing happens if there is none.
    void strike(Injection.Preempted injection);

    /// Tells where the thread is held, and what has run meanwhile.
    ProbeResult probe(Injection.Preempted injection, boolean expectEffect);

    void heal(Injection.Preempted injection);
}
