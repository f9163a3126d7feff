package dev.ordeal.workloads.sim;

import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.fault.Fault;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.LoadVariant;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The run that belongs to a seed: the size of the cluster, the load, the faults and the conditions. Each run uses some features
/// often and others never, because one feature can hide the bugs of another (Groce et al., Swarm Testing, 2012).
public record Draw(
        RunSpec spec, OperationMix mix, FaultPace pace, Conditions conditions, LoadVariant load) {
    /// One of this many seeds has a run that is a hundred times as long, because some bugs need a large log, or much time. With a planted bug
    /// that makes the work grow, such a run would take all memory.
    private static final int SEEDS_PER_LONG = 5_000;

    /// Makes the random numbers differ from those of the run's plan.
    private static final int LONG = 23;

    /// Draws the run of a seed for our own service. It is the same on every machine.
    ///
    /// @param time the length of the load; null: drawn
    public static Draw of(
            Workload workload, long seed, @Nullable Duration time, @Nullable String bug) {
        return of(Simulation.system(RunSpec.DEFAULT_SYSTEM), workload, seed, time, bug);
    }

    /// Draws the run of a seed. It is the same on every machine. Faults that the system does not support are drawn and then left
    /// out.
    ///
    /// @param time the length of the load; null: drawn
    public static Draw of(
            SimulatedSystem system,
            Workload workload,
            long seed,
            @Nullable Duration time,
            @Nullable String bug) {
        RandomGenerator random = new SplittableRandom(seed);
        RandomGenerator differences = LoadVariant.random(seed);
        int times = time == null ? times(seed, bug) : 1;
        LoadVariant load = LoadVariant.drawn(workload, differences);
        FaultMix faultMix = FaultMix.drawn(seed, random);
        int nodes = faultMix.nodes(random);
        int clients = nodes * (1 + random.nextInt(4));
        List<Fault> faults = new ArrayList<>(faultMix.faults(random));
        faults.addAll(FaultMix.others(seed));
        faults.removeIf(fault -> !SimulatedCluster.supports(system, fault));
        Duration length =
                time == null ? Duration.ofSeconds(times * (4L + random.nextInt(9))) : time;
        int rate = 20 + random.nextInt(150);
        // So lists do not become longer, of which each read returns the whole.
        int keys = times * (1 + random.nextInt(5));
        Duration timeout = Duration.ofMillis(200L + random.nextInt(1_500));
        RunSpec spec =
                new RunSpec(
                        new SystemSpec(system.name(), ClusterKind.SIM, nodes).planting(bug),
                        new LoadSpec(
                                workload,
                                length,
                                clients,
                                rate,
                                load.keyCount() == 0 ? keys : load.keyCount(),
                                timeout),
                        faults,
                        seed);
        OperationMix[] mixes = OperationMix.values();
        OperationMix mix = mixes[random.nextInt(mixes.length)];
        FaultPace usual = faultMix.pace(random);
        // A very long run has as many faults as others, or it would mostly start nodes again.
        FaultPace pace = new FaultPace(usual.lasting(), times * usual.apart(), usual.inTurn());
        boolean clockFaults = spec.needs(Control.CLOCK);
        Conditions conditions = Conditions.drawn(system, clockFaults, random);
        if (times > 1) {
            // Drawn sizes suit short logs: a large snapshot would never arrive in messages of a
            // byte.
            Tuning fitted = system.fitted(system.tuning(), conditions, clockFaults, random);
            conditions = conditions.with(fitted);
        }
        if (differences.nextInt(3) == 0) {
            conditions = conditions.with(system.narrowed(conditions.tuning(), differences));
        }
        return new Draw(spec, mix, pace, conditions, load);
    }

    private static int times(long seed, @Nullable String bug) {
        boolean isLong =
                bug == null && new SplittableRandom(seed * 31 + LONG).nextInt(SEEDS_PER_LONG) == 0;
        return isLong ? 100 : 1;
    }

    /// The complete scenario of this run. It contains all operations and strikes, so that it does not depend on the seed's draw
    /// any more.
    public Scenario scenario() {
        return new Scenario(spec, conditions, List.of(), RunPlan.of(spec, mix, pace, load));
    }
}
