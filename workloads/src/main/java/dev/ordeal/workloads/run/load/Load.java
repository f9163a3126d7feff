package dev.ordeal.workloads.run.load;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.fault.Strike;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.recording.Recorder;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The second phase of a run, in which clients send operations while faults strike. A load of our own clients follows the plan's
/// [Timetable]; the implementations differ in what they do beside it, and in when they end.
public sealed interface Load permits TimedLoad, EpisodeLoad, UpgradeLoad, ExternalLoad {

    /// Creates the kind of load that the plan describes.
    static Load of(
            Scenario scenario,
            Cluster cluster,
            Recorder recorder,
            Clients clients,
            Timetable timetable,
            Healing healing) {
        Load load =
                scenario.plan().episodes().isEmpty()
                        ? new TimedLoad(scenario, cluster, recorder, timetable)
                        : new EpisodeLoad(scenario, cluster, recorder, clients, timetable, healing);
        return scenario.plan().upgrade().isPresent()
                ? new UpgradeLoad(load, scenario, cluster, recorder, clients, timetable, healing)
                : load;
    }

    /// Runs the load. Completes when it has ended and all its faults are lifted.
    CompletableFuture<Void> run();

    /// Sends the last requests of the load, which need all nodes running again. They come before those of the [Healing].
    default CompletableFuture<Void> finishAfterRestart() {
        return completedFuture(null);
    }

    /// The strikes so far, with their actual times and nodes.
    List<Strike> strikes();

    /// The names of the faults that are in force now; empty if there is none.
    Optional<String> faultsInForce();

    /// The plan with the strikes that the load has added; empty if it has added none.
    default Optional<Scenario> extendedPlan() {
        return Optional.empty();
    }
}
