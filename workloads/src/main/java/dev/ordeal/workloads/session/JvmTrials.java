package dev.ordeal.workloads.session;

import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.sim.Simulation;
import dev.ordeal.workloads.sim.Trials;
import java.util.List;

/// Carries out runs in virtual time for the shrinker. Each violation is looked for once more in a new JVM.
public final class JvmTrials implements Trials {
    private final List<String> options;

    /// @param scenario whose system all trials have
    public JvmTrials(Scenario scenario) {
        options = LiveClusters.options(scenario);
    }

    @Override
    public Simulation.Outcome run(Scenario scenario) {
        Simulation.Outcome outcome = Attempt.of(scenario).outcome();
        if (outcome.judgement().violated().isEmpty()) {
            return outcome;
        }
        try (SimulatedJvm fresh = SimulatedJvm.start(options)) {
            return Attempt.in(fresh, scenario).outcome();
        }
    }
}
