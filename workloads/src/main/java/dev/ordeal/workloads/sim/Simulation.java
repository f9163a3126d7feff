package dev.ordeal.workloads.sim;

import dev.ordeal.nemesis.Delivery;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.fault.Control;
import dev.ordeal.nemesis.sim.Deliveries;
import dev.ordeal.nemesis.sim.SimulatedCluster;
import dev.ordeal.nemesis.sim.VirtualTime;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystem;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.simulated.Tuning;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.Scenario;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The simulated system, conditions and cluster that a plan names.
public final class Simulation {

    private Simulation() {}

    /// The simulated system of this name.
    ///
    /// @throws IllegalArgumentException if there is none
    public static SimulatedSystem system(String name) {
        return SimulatedSystems.named(name)
                .orElseThrow(
                        () -> new IllegalArgumentException("\"" + name + "\" cannot be simulated"));
    }

    public static Tuning tuning(RunSpec spec) {
        return SimulatedSystems.named(spec.system())
                .map(system -> system.usual(spec.seed(), spec.needs(Control.CLOCK)))
                .orElseGet(Tuning.None::new);
    }

    public static Conditions calm(RunSpec spec) {
        return Conditions.calm(SimulatedSystems.tuning(spec.system()));
    }

    /// Creates the cluster of a run. Its nodes write their streams to files.
    ///
    /// @param directory gets a folder for each node
    public static SimulatedCluster cluster(Scenario scenario, Path directory, VirtualTime time) {
        return cluster(scenario, directory, time, true, null);
    }

    /// Creates the cluster of a run that may have no record.
    ///
    /// @param onCarried receives the delivery of each message; null: nobody does
    public static SimulatedCluster cluster(
            Scenario scenario,
            Path directory,
            VirtualTime time,
            boolean recorded,
            @Nullable Consumer<Delivery> onCarried) {
        RunSpec spec = scenario.spec();
        return new SimulatedCluster(
                system(spec.system()),
                NodeId.first(spec.nodes()),
                directory,
                time,
                scenario.conditions(),
                spec.seed(),
                new Deliveries(scenario.deliveries(), onCarried),
                Optional.ofNullable(spec.bug()),
                recorded);
    }
}
