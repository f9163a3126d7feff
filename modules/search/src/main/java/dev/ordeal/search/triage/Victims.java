package dev.ordeal.search.triage;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.AtService;
import dev.ordeal.nemesis.fault.Course;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.nemesis.system.Service;
import dev.ordeal.nemesis.system.Services;
import dev.ordeal.workloads.plan.Scenario;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// The services that the crashes of a plan hit, or its losses of disk writes. A delay has no victims, since delaying either end of a
/// connection has the same effect. Nor has a system with only one service.
final class Victims {
    private Victims() {}

    /// In alphabetical order; empty if one of these strikes chooses its service only during the run.
    static List<String> certain(Scenario plan, FaultClass ofClass) {
        return strikes(plan, ofClass).allMatch(strike -> !aimedAt(strike, plan).isEmpty())
                ? possible(plan, ofClass)
                : List.of();
    }

    /// In alphabetical order.
    static List<String> possible(Scenario plan, FaultClass ofClass) {
        return strikes(plan, ofClass)
                .flatMap(strike -> possible(strike, plan).stream())
                .distinct()
                .sorted()
                .toList();
    }

    static List<String> possible(Strike strike, Scenario plan) {
        List<String> aimed = aimedAt(strike, plan);
        return aimed.isEmpty()
                ? plan.spec().services().all().stream().map(Service::name).toList()
                : aimed;
    }

    private static Stream<Strike> strikes(Scenario plan, FaultClass ofClass) {
        return ofClass.hasVictims() && plan.spec().services().all().size() > 1
                ? plan.strikes().stream().filter(strike -> FaultClass.of(strike.fault()) == ofClass)
                : Stream.empty();
    }

    private static List<String> aimedAt(Strike strike, Scenario plan) {
        Services services = plan.spec().services();
        Course course = strike.course();
        Collection<NodeId> nodes = List.of();
        if (course != null) {
            nodes = course.touched();
        } else if (strike.fault() instanceof AtService aimed) {
            nodes = Service.nodesNamed(aimed.service(), services.nodes());
        }
        return nodes.stream().map(node -> services.of(node).name()).distinct().toList();
    }
}
