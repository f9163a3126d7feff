package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Injection;
import java.util.SortedSet;

/// What a [NodeHost] can do that simulates the TCP connections of its nodes.
public interface TcpControl {
    /// Exactly these machines have no power, and are silent. Call it before their processes are ended.
    void silence(SortedSet<NodeId> nodes);

    /// See [Cluster#connectThroughOneWayCuts].
    void connectThroughOneWayCuts(boolean connects);

    void strike(Injection.AtConnections injection);

    void heal(Injection.AtConnections injection);

    ProbeResult probe(Injection.AtConnections injection, boolean expectEffect);
}
