package dev.ordeal.search.store;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.search.Rng;
import dev.ordeal.search.planning.Space;
import dev.ordeal.workloads.plan.ExamPlan;
import dev.ordeal.workloads.plan.Scenario;
import java.util.List;
import java.util.Optional;

/// Lets the tries of a system that elects end with an [exam][ExamPlan].
record Exams(Space space) {
    /// Whether the search simulates its nodes, so that it can add faults to any plan, and sends operations that it can choose.
    boolean arePossibleWith(int nodes) {
        return nodes >= 3
                && space.base().cluster().isVirtual()
                && space.base().upgradeFrom() == null
                && space.base().workload().own().map(OwnLoad::pace).isEmpty()
                && ExamPlan.of(space.base().services().nodes().getFirst(), space.faults(nodes))
                        .isPresent();
    }

    /// Returns the plan with an exam, if it has strikes and the faults of the search allow one.
    ///
    /// @param wanted has the node and the restart that the try's own planner has asked for
    Scenario addTo(Scenario plan, Optional<ExamPlan> wanted, Rng rng) {
        if (plan.strikes().isEmpty() || !arePossibleWith(plan.spec().nodes())) {
            return plan;
        }
        List<Fault> faults = space.faults(plan.spec().nodes());
        NodeId node =
                wanted.map(ExamPlan::node)
                        .orElseGet(() -> rng.oneOf(plan.spec().services().nodes()));
        ExamPlan exam = ExamPlan.of(node, faults).orElseThrow();
        return plan.withExam(
                wanted.map(ExamPlan::restart).isPresent()
                        ? exam.repeatedAfterRestart(faults)
                        : exam);
    }
}
