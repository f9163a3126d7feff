package dev.ordeal.workloads.search.guided;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Timing;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.campaign.Campaign;
import dev.ordeal.workloads.plan.PlanJson;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.Attempt;
import dev.ordeal.workloads.session.ExitCode;
import dev.ordeal.workloads.session.Failure;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Runs and judges tries, here or on another machine.
final class Tries {
    private Tries() {}

    /// @param isDropped whether its result is no longer wanted; other machines never hear that
    static Campaign.Unit<Observation> unit(Scenario scenario, BooleanSupplier isDropped) {
        return new Local(scenario, isDropped);
    }

    private static Observation observe(Supplier<Scenario> plan) {
        try {
            return observe(plan.get());
        } catch (RuntimeException e) {
            return Observation.failed(Failure.inOneLine(e));
        }
    }

    private static Observation observe(Scenario scenario) {
        try {
            return Observation.of(Attempt.of(scenario));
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

    private record Local(Scenario scenario, BooleanSupplier isDropped)
            implements Campaign.Unit<Observation> {
        @Override
        public Observation carryOut() {
            return isDropped.getAsBoolean()
                    ? Observation.failed("dropped")
                    : observe(() -> scenario);
        }

        private Object writeReplace() {
            return new Sent(PlanJson.write(scenario.fromAnywhere()));
        }
    }

    private record Sent(String plan) implements Campaign.Unit<Observation> {
        @Override
        public Observation carryOut() {
            return observe(() -> PlanJson.read(plan));
        }
    }
}
