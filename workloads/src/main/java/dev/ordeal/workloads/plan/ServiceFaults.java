package dev.ordeal.workloads.plan;

import dev.ordeal.checker.history.Connectivity;
import dev.ordeal.checker.reach.ServiceCase;
import dev.ordeal.checker.reach.ServicePromise;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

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

    /// Returns a bridge with its hardest case at one of its victims, which then has no majority. In a cluster of odd size, both sides
    /// have one together with the middle node, so another node of the victim's side is cut off from all. A cluster with learners keeps
    /// the bridge as it is.
    public Course leaveInMinority(NodeId victim, Course bridge) {
        if (promise.countVoters() < promise.nodes().size()
                || !(bridge.steps().getFirst().injection() instanceof Injection.Cut cut)) {
            return bridge;
        }
        Connectivity links = new Connectivity(promise.nodes(), SteadyCourse.listCutLinks(cut));
        long neighbours = links.countNeighbours(victim.name());
        return listNodes().stream()
                .filter(node -> links.isMajority(neighbours) && !node.equals(victim))
                .filter(node -> !cut.links().contains(new Link(victim, node)))
                .filter(node -> links.countNeighbours(node.name()) == neighbours)
                .findFirst()
                .map(node -> {
                    SortedSet<Link> more = new TreeSet<>(cut.links());
                    more.addAll(Link.around(List.of(node), listNodes()));
                    return Course.of(new Injection.Cut(more));
                })
                .orElse(bridge);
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
