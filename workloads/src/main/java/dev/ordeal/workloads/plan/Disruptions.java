package dev.ordeal.workloads.plan;

import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.nemesis.Link;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.DefinedFault;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.StepEffect;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Tells which faults can cause a [Disruption] on these nodes, and aims them. It asks each fault for its injections, so it works for
/// the faults of users too.
public record Disruptions(List<NodeId> nodes) {
    enum Role {
        LEADER,
        FOLLOWER,
        LEADER_WITH_FOLLOWERS
    }

    /// Classifies a course of this fault; empty if it causes no disruption.
    public Optional<Disruption> classify(Fault fault, Course course, Optional<NodeId> leader) {
        SteadyCourse steady = SteadyCourse.of(fault, course).orElse(null);
        if (steady == null) {
            return Optional.empty();
        }
        if (fault instanceof DefinedFault defined
                && steady.injection() instanceof Injection.Steps steps) {
            return Optional.ofNullable(defined.effect())
                    .flatMap(effect ->
                            classify(effect, effect.findNodes(steps.targets(), nodes, leader)));
        }
        return Disruption.of(
                steady.effects(), steady.listHitNodes(), steady.listCutLinks(), listNames());
    }

    private List<String> listNames() {
        return nodes.stream().map(NodeId::name).toList();
    }

    /// Returns the half of the nodes to which this one belongs; empty unless the course cuts the cluster into two equal halves.
    public Optional<Disruption> findHalfOf(NodeId node, Course course) {
        return Disruption.findSideOf(
                        node.name(),
                        SteadyCourse.listCutLinks(course.steps().getFirst().injection()),
                        listNames())
                .filter(side -> course.steps().size() == 1 && 2 * side.size() == nodes.size())
                .map(side -> new Disruption(Disruption.Kind.CUT, side));
    }

    /// Whether a fault cuts off several nodes together. A probe may then [choose the group][#cutOff].
    public boolean cutsGroups(Fault fault) {
        return !(fault instanceof AtService)
                && SteadyCourse.draw(fault, nodes)
                        .flatMap(steady ->
                                Disruption.findSideOf(
                                        nodes.getFirst().name(),
                                        steady.listCutLinks(),
                                        listNames()))
                        .filter(side -> side.size() > 1 && nodes.size() - side.size() > 1)
                        .isPresent();
    }

    /// Returns the course that cuts a group off from all other nodes, in both directions.
    public Course cutOff(List<NodeId> group) {
        return Course.of(new Injection.Cut(new TreeSet<>(Link.around(group, nodes))));
    }

    private Optional<Disruption> classify(StepEffect effect, List<NodeId> hit) {
        Disruption.Kind kind =
                switch (effect.kind()) {
                    case CUT -> Disruption.Kind.CUT;
                    case PAUSE -> Disruption.Kind.PAUSE;
                    case KILL -> Disruption.Kind.KILL_ALL;
                };
        return Optional.of(new Disruption(kind, hit.stream().map(NodeId::name).toList()))
                .filter(disruption -> disruption.fits(nodes.size()));
    }

    /// Draws courses of a fault until one disrupts this node; empty if none does. A follower is isolated without its leader.
    public Optional<Course> aimAt(NodeId victim, Fault fault, Optional<NodeId> leader, long seed) {
        return Course.drawMany(fault, nodes, leader, seed)
                .filter(course ->
                        classify(fault, course, leader)
                                .filter(disruption -> disruption.victims().contains(victim.name()))
                                .filter(disruption -> !isWithLeader(victim, disruption, leader))
                                .isPresent())
                .findFirst();
    }

    private static boolean isWithLeader(
            NodeId victim, Disruption disruption, Optional<NodeId> leader) {
        return disruption.kind().isolates()
                && leader.filter(node -> !node.equals(victim))
                        .filter(node -> disruption.victims().contains(node.name()))
                        .isPresent();
    }

    /// Whether a fault can cut off or pause a minority.
    public boolean canIsolate(Fault fault) {
        return Stream.of(Role.values())
                .anyMatch(role ->
                        canCause(Disruption.Kind.CUT, role, fault)
                                || canCause(Disruption.Kind.PAUSE, role, fault));
    }

    /// Whether a fault can cause this kind of disruption at a node with this role.
    boolean canCause(Disruption.Kind kind, Role role, Fault fault) {
        if (role == Role.LEADER_WITH_FOLLOWERS) {
            return kind == Disruption.Kind.CUT && cutsGroups(fault);
        }
        NodeId leader = nodes.getFirst();
        return canHit(role == Role.LEADER ? leader : nodes.getLast(), leader, kind, fault);
    }

    /// Whether these faults can disrupt a node with this role in one of these ways, whichever node leads. A fault at one node cannot.
    boolean canAlwaysCause(Set<Disruption.Kind> kinds, Role role, List<Fault> faults) {
        return nodes.stream()
                .allMatch(leader ->
                        nodes.stream()
                                .filter(node -> node.equals(leader) == (role == Role.LEADER))
                                .anyMatch(victim -> canAnyHit(victim, leader, kinds, faults)));
    }

    private boolean canAnyHit(
            NodeId victim, NodeId leader, Set<Disruption.Kind> kinds, List<Fault> faults) {
        return faults.stream()
                .anyMatch(fault ->
                        kinds.stream().anyMatch(kind -> canHit(victim, leader, kind, fault)));
    }

    private boolean canHit(NodeId victim, NodeId leader, Disruption.Kind kind, Fault fault) {
        return aimAt(victim, fault, Optional.of(leader), 0)
                .flatMap(course -> classify(fault, course, Optional.of(leader)))
                .filter(disruption -> disruption.kind() == kind)
                .isPresent();
    }
}
