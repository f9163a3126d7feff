package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Client;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.system.Claims;
import dev.ordeal.nemesis.system.Launch;
import dev.ordeal.nemesis.system.Placement;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.workload.Workload;
import java.util.List;

/// A system for tests that plan runs on real nodes and carry out none. It claims every workload, and has no program.
public class NeverStarted implements TestedSystem {
    public static final String NAME = "never-started";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Claims claims() {
        return Claims.linearizable(
                Workload.all().stream().map(Workload::name).toArray(String[]::new));
    }

    @Override
    public List<Port> ports() {
        return List.of(new Port(CLIENT, 8000), new Port(PEER, 8001));
    }

    @Override
    public Launch launch(Placement placement) {
        throw new ClusterException(name() + " has no program");
    }

    @Override
    public Client open(Placement placement, long process) {
        throw new ClusterException(name() + " has no client for real nodes");
    }
}
