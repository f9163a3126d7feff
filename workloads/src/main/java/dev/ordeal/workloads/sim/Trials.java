package dev.ordeal.workloads.sim;

import dev.ordeal.workloads.plan.Scenario;

/// Carries out the scenarios that a [Shrinker] tries, several at once.
@FunctionalInterface
public interface Trials {
    /// Carries out a scenario, and judges it by its rules.
    ///
    /// @throws RuntimeException if the run fails
    Simulation.Outcome run(Scenario scenario);
}
