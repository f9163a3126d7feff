package dev.ordeal.workloads.plan;

import dev.ordeal.checker.reach.ServiceCase;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import java.util.List;
import java.util.Optional;

/// Tells which faults make a [ServiceCase] of a promise, and aims them. It asks each fault for its injections, so it works for the
/// faults of users too.
public record ServiceFaults(ServicePromise promise) {
    /// Classifies a course of a fault; empty unless the other nodes must serve throughout it.
    public Optional<ServiceCase.Hit> classify(Fault fault, Course course) {
        return SteadyCourse.of(fault, course).flatMap(this::classify);
    }

    /// The same for a course whose effects are known.
    public Optional<ServiceCase.Hit> classify(SteadyCourse course) {
        return ServiceCase.classify(
                promise, course.effects(), course.listHitNodes(), course.listCutLinks());
    }

    /// Draws courses of a fault until one makes this case at this node; empty if none does.
    public Optional<Course> aimAt(
            NodeId victim, ServiceCase kind, Fault fault, Optional<NodeId> leader, long seed) {
        return Course.drawMany(fault, listNodes(), leader, seed)
                .filter(course ->
                        classify(fault, course)
                                .filter(hit ->
                                        hit.kind() == kind && hit.victims().contains(victim.name()))
                                .isPresent())
                .findFirst();
    }

    /// Whether a fault can make each of these cases at the leader, whichever node that is.
    public boolean canHitLeader(Fault fault, List<ServiceCase> cases) {
        return !fault.isBackground()
                && cases.stream()
                        .allMatch(kind ->
                                listNodes().stream()
                                        .allMatch(leader ->
                                                aimAt(leader, kind, fault, Optional.of(leader), 0)
                                                        .isPresent()));
    }

    public List<NodeId> listNodes() {
        return promise.nodes().stream().map(NodeId::new).toList();
    }
}
