package dev.ordeal.workloads.plan;

import dev.ordeal.checker.history.StrikeEffect;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.checker.reach.Disruption;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds and aims the faults that take a minority of the nodes away, so that it falls behind the others.
///
/// @param requested the faults that the user has asked for
public record Absences(List<NodeId> nodes, List<Fault> requested) {
    /// How a node is taken away, the most useful way first. A cut keeps the node's memory, so a stale state can survive in it. A paused
    /// node finds the messages that it has missed in its sockets, and may not fall behind at all.
    public enum Way {
        CUT,
        CRASH,
        PAUSE
    }

    /// A course of a fault, and the minority that it takes away.
    public record Absence(Fault fault, Course course, Way way, List<NodeId> away) {}

    /// Classifies a course of a fault; empty if it does not take a minority away for the whole strike.
    public Optional<Absence> classify(Fault fault, Course course, Optional<NodeId> leader) {
        SteadyCourse steady = SteadyCourse.of(fault, course).orElse(null);
        if (steady != null && isRestart(steady.effects())) {
            return Optional.of(
                            new Absence(
                                    fault,
                                    course,
                                    Way.CRASH,
                                    List.copyOf(steady.injection().nodes())))
                    .filter(crash -> 2 * crash.away.size() < nodes.size());
        }
        return new Disruptions(nodes)
                .classify(fault, course, leader)
                .filter(disruption -> disruption.kind().isolates())
                .map(isolation ->
                        new Absence(
                                fault,
                                course,
                                isolation.kind() == Disruption.Kind.CUT ? Way.CUT : Way.PAUSE,
                                isolation.victims().stream().map(NodeId::new).toList()));
    }

    /// Whether nodes end, and later start again with what they had synced.
    private static boolean isRestart(StrikeEffects effects) {
        return effects.hasOnly(
                StrikeEffect.KILLS, StrikeEffect.LOSES_UNSYNCED_DATA, StrikeEffect.STOPS);
    }

    /// Draws courses of a fault until one takes a minority away that passes the test; empty if none does.
    public Optional<Absence> aim(Fault fault, NodeId leader, Predicate<List<NodeId>> isWanted) {
        if (fault.isBackground()) {
            return Optional.empty();
        }
        return Course.drawMany(fault, nodes, Optional.of(leader), 0)
                .flatMap(course -> classify(fault, course, Optional.of(leader)).stream())
                .filter(absence -> isWanted.test(absence.away))
                .findFirst();
    }

    /// Aims the most useful requested fault at exactly this node; empty if none can hit it alone. The user's own faults are left out,
    /// because their steps cannot overlap.
    public Optional<Absence> aimAtOnly(NodeId node, NodeId leader) {
        return listAimed(leader, List.of(node)::equals)
                .filter(absence -> !absence.course.steps().getFirst().injection().hasSteps())
                .min(Comparator.comparing(Absence::way));
    }

    /// Whether a requested fault can take the leader away alone, whichever node that is.
    boolean canTakeLeaderAway() {
        return nodes.stream().allMatch(leader -> aimAtOnly(leader, leader).isPresent());
    }

    /// Whether any requested fault can cut off, crash or pause a minority of the nodes.
    boolean isAnyPossible() {
        return listAimed(nodes.getFirst(), away -> true).findAny().isPresent();
    }

    /// Lists the requested faults that can take a minority away, the most useful first. Among equal ways, one that spares the leader
    /// comes first, because it needs no failover.
    List<Absence> listPossible() {
        NodeId leader = nodes.getFirst();
        return Stream.concat(
                        listAimed(leader, away -> !away.contains(leader)),
                        listAimed(leader, away -> away.contains(leader)))
                .sorted(Comparator.comparing(Absence::way))
                .toList();
    }

    private Stream<Absence> listAimed(NodeId leader, Predicate<List<NodeId>> isWanted) {
        return requested.stream().flatMap(fault -> aim(fault, leader, isWanted).stream());
    }
}
