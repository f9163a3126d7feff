package dev.ordeal.workloads.plan;

import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.workloads.workload.ExternalWorkload;
import java.time.Duration;
import java.util.List;

/// Draws the plans of runs with the [ExternalWorkload]. They have the usual strikes, and no operations.
public final class ExternalPlans {
    private static final Duration MIN_TIME = Duration.ofSeconds(1);

    private ExternalPlans() {}

    /// Draws a plan.
    ///
    /// @param requested the faults as `--faults` takes them
    /// @param faults those of their variants that the cluster can inject
    public static Scenario draw(
            SystemSpec system, String requested, List<Fault> faults, Duration time, long seed) {
        LoadSpec load =
                new LoadSpec(
                        new ExternalWorkload(),
                        time.compareTo(MIN_TIME) < 0 ? MIN_TIME : time,
                        /* clients= */ 1,
                        RunDefaults.RATE,
                        /* keys= */ 1,
                        Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS));
        RunSpec spec = new RunSpec(system, load, faults, seed);
        // Every plan must have a demand, although nobody sends this one.
        List<Operation> demands = List.of(Operation.read(load.workload().key(1)));
        RunPlan plan =
                new RunPlan(List.of(), RunPlan.strikes(spec, FaultPace.USUAL), demands, List.of());
        Conditions calm = Conditions.calm(SimulatedSystems.tuning(system.name()));
        return Goals.requesting(requested, new Scenario(spec, calm, List.of(), plan));
    }
}
