package dev.ordeal.benchmarks.realbugs;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.DiskKind;
import dev.ordeal.nemesis.fault.Faults;
import dev.ordeal.nemesis.simulated.Conditions;
import dev.ordeal.nemesis.simulated.SimulatedSystems;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.nemesis.system.TestedSystem;
import dev.ordeal.workloads.plan.FaultPace;
import dev.ordeal.workloads.plan.LoadSpec;
import dev.ordeal.workloads.plan.RunDefaults;
import dev.ordeal.workloads.plan.RunPlan;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.plan.SystemSpec;
import dev.ordeal.workloads.workload.OperationMix;
import dev.ordeal.workloads.workload.Workload;
import java.time.Duration;

/// The settings of the runs on one side of a real bug.
///
/// @param system the system with version and mode: `zookeeper@3.9.3`, `etcd:serializable-reads`
/// @param workload the name of the workload
/// @param faults the faults, in the form of `--faults`; `none` if the bug shows without faults
/// @param cluster the kind of cluster, in the form of `--cluster`
/// @param nodes the number of nodes
/// @param time the duration of load and faults in one run
/// @param rate operations per second
/// @param pace the durations of faults and gaps; longer for systems that take long to notice a fault
public record Setting(
        String system,
        String workload,
        String faults,
        String cluster,
        int nodes,
        Duration time,
        double rate,
        FaultPace pace) {
    /// Settings with the usual rate and the usual duration of faults.
    public Setting(
            String system,
            String workload,
            String faults,
            String cluster,
            int nodes,
            Duration time) {
        this(system, workload, faults, cluster, nodes, time, RunDefaults.RATE, FaultPace.USUAL);
    }

    /// The same settings for another version or mode.
    public Setting of(String other) {
        return new Setting(other, workload, faults, cluster, nodes, time, rate, pace);
    }

    /// The same settings with another workload.
    public Setting with(String otherWorkload) {
        return new Setting(system, otherWorkload, faults, cluster, nodes, time, rate, pace);
    }

    /// The same settings with longer faults and another rate.
    Setting with(int longer, double operations) {
        return new Setting(
                system,
                workload,
                faults,
                cluster,
                nodes,
                time,
                operations,
                new FaultPace(longer, 1));
    }

    /// The same settings with this `--pace`.
    Setting paced(int faultSeconds, int gapSeconds) {
        FaultPace chosen =
                FaultPace.of(Duration.ofSeconds(faultSeconds), Duration.ofSeconds(gapSeconds));
        return new Setting(system, workload, faults, cluster, nodes, time, rate, chosen);
    }

    /// The same settings with another duration of the load.
    Setting lasting(Duration load) {
        return new Setting(system, workload, faults, cluster, nodes, load, rate, pace);
    }

    /// The same settings in virtual time, with faults of usual length unless they have a `--pace`.
    ///
    /// @param virtual the kind of cluster: `virtual` or `one-jvm`
    Setting inVirtualTime(String virtual, String otherFaults, Duration load) {
        FaultPace unscaled = pace.chosen() == null ? FaultPace.USUAL : pace;
        return new Setting(system, workload, otherFaults, virtual, nodes, load, rate, unscaled);
    }

    /// The specification of one run.
    ///
    /// @throws IllegalArgumentException with a message of one line, if this build or this machine lacks something that the run
    /// needs
    RunSpec spec(long seed) {
        TestedSystem tested =
                Systems.named(system)
                        .orElseThrow(() -> new IllegalArgumentException("there is no " + system));
        return new RunSpec(
                new SystemSpec(
                        system,
                        ClusterKind.named(cluster)
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "there is no cluster " + cluster)),
                        nodes),
                new LoadSpec(
                        Workload.named(workload)
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "there is no workload " + workload)),
                        time,
                        RunDefaults.CLIENTS,
                        rate,
                        RunDefaults.KEYS,
                        Duration.ofSeconds(RunDefaults.TIMEOUT_SECONDS)),
                Faults.parse(faults, tested),
                seed);
    }

    /// The scenario of one run.
    Scenario scenario(long seed) {
        return scenario(spec(seed));
    }

    /// The scenario of one run on this cluster. A kind of fault is short for all its variants that are possible there.
    Scenario scenario(long seed, Cluster on) {
        return scenario(
                spec(seed).with(Faults.parse(faults, it -> on.whyUnsupported(it).isEmpty())));
    }

    private Scenario scenario(RunSpec spec) {
        return Scenario.of(spec, Conditions.calm(SimulatedSystems.tuning(system)))
                .with(RunPlan.of(spec, OperationMix.NONE, pace))
                .withDisk(DiskKind.drawn(spec.seed()));
    }

    /// The command that repeats the run. With longer faults that is `ordeal real-bugs`, because `ordeal run` cannot scale their
    /// duration.
    ///
    /// @param id the id of the bug
    String repeat(String id, long seed) {
        return pace.lasting() == 1
                ? command(seed)
                : "./ordeal real-bugs --rows %s --seed %s".formatted(id, seed);
    }

    String command(long seed) {
        String[] parts = system.split("[@:]", 2);
        String rest = system.substring(parts[0].length());
        int mode = rest.indexOf(Systems.MODE);
        String version = mode < 0 ? rest : rest.substring(0, mode);
        FaultPace.Chosen chosen = pace.chosen();
        return "./ordeal run %s --system %s%s%s%s --cluster %s --nodes %s --time %ss%s --seed %s%s"
                .formatted(
                        workload,
                        parts[0],
                        version.isEmpty() ? "" : " --version " + version.substring(1),
                        mode < 0 ? "" : " --mode " + rest.substring(mode + 1),
                        faults.equals("none") ? "" : " --faults " + faults,
                        cluster,
                        nodes,
                        time.toSeconds(),
                        rate == RunDefaults.RATE ? "" : " --rate " + Math.round(rate),
                        seed,
                        chosen == null
                                ? ""
                                : " --pace %ss,%ss"
                                        .formatted(
                                                chosen.lasting().toSeconds(),
                                                chosen.gap().toSeconds()));
    }
}
