package dev.ordeal.nemesis.fault;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.system.Service;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A fault that hits only the nodes of one service, or one node: `pause one:api`. A partition cuts them off from all other nodes.
public record AtService(Fault fault, String service) implements Fault {
    /// Returns a fault without the service at which it is aimed, if any.
    public static Fault unwrap(Fault fault) {
        return fault instanceof AtService aimed ? aimed.fault() : fault;
    }

    @Override
    public Optional<Course> aim(
            List<NodeId> nodes, Optional<NodeId> leader, RandomGenerator random) {
        List<NodeId> candidates = Service.nodesNamed(service, nodes);
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        Optional<NodeId> ownLeader = leader.filter(candidates::contains);
        return switch (fault) {
            case OwnFault own -> own.aim(new Choice(candidates, nodes, ownLeader, random));
            case DefinedFault defined -> defined.aim(candidates, nodes, ownLeader, random);
            default -> fault.aim(candidates, ownLeader, random);
        };
    }

    /// Whether the service has enough nodes for it: two have no minority.
    public boolean canHit(List<NodeId> nodes) {
        Optional<NodeId> leader = Service.nodesNamed(service, nodes).stream().findFirst();
        return aim(nodes, leader, new SplittableRandom(0)).isPresent();
    }

    @Override
    public String variant() {
        return fault.variant() + ":" + service;
    }

    @Override
    public String kind() {
        return fault.kind();
    }

    @Override
    public Set<Control> needs() {
        return fault.needs();
    }

    @Override
    public boolean aimsAtTheLeader() {
        return fault.aimsAtTheLeader();
    }

    @Override
    public boolean isBackground() {
        return fault.isBackground();
    }

    @Override
    public Lasting lasting() {
        return fault.lasting();
    }

    @Override
    public int turns() {
        return fault.turns();
    }
}
