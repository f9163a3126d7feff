package dev.ordeal.workloads.sim;

import dev.ordeal.lab.swarm.SeedRange;
import dev.ordeal.lab.swarm.SeedResults;
import dev.ordeal.workloads.execute.Executor;
import dev.ordeal.workloads.execute.Outcome;
import dev.ordeal.workloads.plan.Scenario;

/// Runs a plan in the simulator.
public final class Simulated {
    private Simulated() {}

    public static Outcome run(Draw draw) {
        return run(draw.scenario());
    }

    public static Outcome run(Scenario plan) {
        return Executor.of(plan).run(plan);
    }

    /// Runs the seeds one after the other, without a search.
    public static SeedResults run(SeedRange seeds) {
        SeedResults results = SeedResults.NONE;
        for (long index = 0; index < seeds.size() && results.goesOn(seeds.keepGoing()); index++) {
            Scenario plan = seeds.plan(index);
            results = results.plus(seeds.run(plan, Executor.of(plan)));
        }
        return results;
    }
}
