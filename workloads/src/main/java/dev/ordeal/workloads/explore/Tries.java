package dev.ordeal.workloads.explore;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Attempt;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import dev.ordeal.workloads.session.NodeOptions;
import java.io.Serializable;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Carries out and judges tries as the user's options say, here or on another machine.
///
/// @param ignored the checks that are left out
public record Tries(NodeOptions nodes, List<String> ignored) implements Serializable {
    public Tries {
        ignored = List.copyOf(ignored);
    }

    /// @throws RuntimeException if the run failed
    Attempt attempt(Scenario scenario) {
        return Attempt.of(
                scenario,
                scenario.spec().checks().stream()
                        .filter(check -> !ignored.contains(check))
                        .toList(),
                nodes);
    }

    /// @param isDropped whether its result is no longer wanted; other machines never hear that
    Campaign.Unit<Observation> unit(Scenario scenario, BooleanSupplier isDropped) {
        return new Local(this, scenario, isDropped);
    }

    private Observation observe(Supplier<Scenario> plan) {
        try {
            return observe(plan.get());
        } catch (RuntimeException e) {
            return Observation.failed(Failure.inOneLine(e));
        }
    }

    private Observation observe(Scenario scenario) {
        try {
            return Observation.of(attempt(scenario));
        } catch (ClusterException e) {
            Observation failed = Observation.failed(Failure.inOneLine(e));
            return Failure.isUnanswered(e) && mayBeTooSlow(scenario)
                    ? failed.as(ExitCode.UNDECIDED, Observation.TOO_SLOW)
                    : failed;
        }
    }

    /// Whether its machines are drawn, and no fault can have kept it from starting.
    private static boolean mayBeTooSlow(Scenario scenario) {
        return scenario.timing() != null
                && !scenario.timing().equals(Timing.CALM)
                && scenario.plan().strikes().stream()
                        .map(Strike::trigger)
                        .noneMatch(trigger -> trigger != null && trigger.inStart());
    }

    private record Local(Tries tries, Scenario scenario, BooleanSupplier isDropped)
            implements Campaign.Unit<Observation> {
        @Override
        public Observation carryOut() {
            return isDropped.getAsBoolean()
                    ? Observation.failed("dropped")
                    : tries.observe(() -> scenario);
        }

        private Object writeReplace() {
            return new Sent(tries, PlanJson.write(scenario.fromAnywhere()));
        }
    }

    private record Sent(Tries tries, String plan) implements Campaign.Unit<Observation> {
        @Override
        public Observation carryOut() {
            return tries.observe(() -> PlanJson.read(plan));
        }
    }
}
