package dev.ordeal.workloads.plan;

import dev.ordeal.checker.history.NemesisEvent.Direction;
import dev.ordeal.checker.history.StrikeEffects;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.fault.Injection;
import dev.ordeal.nemesis.fault.InjectionEffects;
import java.util.List;
import java.util.Optional;

/// A course with one injection that lasts as long as its strike, as the history will record it. All planners classify faults by it.
public record SteadyCourse(Injection injection, StrikeEffects effects) {
    /// Empty if the injections of the course come and go.
    public static Optional<SteadyCourse> of(Fault fault, Course course) {
        Course.Step step = course.steps().getFirst();
        return course.steps().size() == 1 && step.spansStrike()
                ? Optional.of(
                        new SteadyCourse(
                                step.injection(), InjectionEffects.of(fault, step.injection())))
                : Optional.empty();
    }

    /// Draws a typical course of a fault, while the first node leads; empty if it hits nobody, or is not steady.
    public static Optional<SteadyCourse> draw(Fault fault, List<NodeId> nodes) {
        return fault.drawCourse(nodes, Optional.of(nodes.getFirst()), 0)
                .flatMap(course -> of(fault, course));
    }

    /// Lists the nodes that it hits by name.
    List<String> listHitNodes() {
        return injection.nodes().stream().map(NodeId::name).toList();
    }

    List<Direction> listCutLinks() {
        return listCutLinks(injection);
    }

    static List<Direction> listCutLinks(Injection injection) {
        return injection instanceof Injection.Cut(var links)
                ? links.stream()
                        .map(link -> new Direction(link.from().name(), link.to().name()))
                        .toList()
                : List.of();
    }
}
