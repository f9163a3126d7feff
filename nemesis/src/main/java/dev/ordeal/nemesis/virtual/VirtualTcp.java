package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.cluster.TcpControl;
import dev.ordeal.nemesis.fault.Injection.AtConnections;
import dev.ordeal.virtual.world.Host;
import dev.ordeal.virtual.world.TcpFaults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// Injects TCP faults into the simulated network, and counts what they hit.
final class VirtualTcp implements TcpControl {
    /// A load balancer waits for minutes, but a firewall that restarts forgets at once, and runs are short.
    private static final long IDLE_NANOS = 500_000_000;

    private final VirtualHost host;
    private final Map<AtConnections, TcpFaults.Rule> rules = new HashMap<>();

    /// The connections or writes that the last strike with each injection has hit.
    private final Map<AtConnections, Integer> hits = new HashMap<>();

    VirtualTcp(VirtualHost host) {
        this.host = host;
    }

    private static TcpFaults faults() {
        return VirtualHost.simulation().world.net.faults;
    }

    private List<Host> machines(SortedSet<NodeId> nodes) {
        return nodes.stream()
                .filter(host.started()::contains)
                .map(node -> host.machine(node).host)
                .toList();
    }

    @Override
    public void silence(SortedSet<NodeId> nodes) {
        faults().setUnpowered(machines(nodes));
    }

    @Override
    public void connectThroughOneWayCuts(boolean connects) {
        VirtualHost.simulation().world.net.connectThroughOneWayCuts(connects);
    }

    @Override
    public void strike(AtConnections injection) {
        switch (injection.effect()) {
            case SPLIT -> add(injection, TcpFaults.Kind.SPLIT);
            case SMALL_BUFFERS -> add(injection, TcpFaults.Kind.SMALL_BUFFERS);
            case BREAK -> add(injection, TcpFaults.Kind.BREAK);
            case FORGET ->
                    hits.put(
                            injection,
                            faults().forgetIdle(machines(injection.nodes()), IDLE_NANOS));
        }
    }

    private void add(AtConnections injection, TcpFaults.Kind kind) {
        rules.put(injection, faults().add(kind, machines(injection.nodes()), injection.strength()));
    }

    @Override
    public void heal(AtConnections injection) {
        TcpFaults.Rule rule = rules.remove(injection);
        if (rule != null) {
            faults().remove(rule);
            hits.put(injection, rule.hits());
        }
    }

    @Override
    public ProbeResult probe(AtConnections injection, boolean expectEffect) {
        if (rules.containsKey(injection)) {
            return new ProbeResult(expectEffect, "in force in the simulation");
        }
        int count = hits.getOrDefault(injection, 0);
        String counted =
                switch (injection.effect()) {
                    case SPLIT -> "writes split or held back";
                    case SMALL_BUFFERS -> "short writes";
                    case BREAK -> "connections ended within a write";
                    case FORGET -> "idle connections dropped";
                };
        return new ProbeResult(!expectEffect || count > 0, counted + ": " + count);
    }
}
