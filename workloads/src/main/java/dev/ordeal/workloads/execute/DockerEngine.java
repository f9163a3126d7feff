package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.EventLoop;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.nemesis.docker.ContainerEngine;
import dev.ordeal.nemesis.docker.DockerCluster;
import dev.ordeal.nemesis.docker.EngineCalls;
import dev.ordeal.nemesis.docker.InContainers;
import dev.ordeal.nemesis.system.Systems;
import dev.ordeal.workloads.plan.RunSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.session.LiveClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/// What a series of runs needs of the Docker engine between its runs.
public final class DockerEngine {
    private DockerEngine() {}

    /// Whether the nodes of this run are containers on an engine that does not answer now.
    public static boolean isAway(RunSpec spec) {
        if (spec.cluster() == ClusterKind.DOCKER) {
            return !DockerCluster.doesEngineAnswer();
        }
        if (spec.cluster() != ClusterKind.ATTACH
                || !(Systems.named(spec.system()).orElse(null) instanceof InContainers system)) {
            return false;
        }
        EngineCalls calls = new EngineCalls(new Incidents());
        calls.hurry();
        try {
            Optional<ContainerEngine> engine = system.engine(calls);
            return engine.isPresent() && engine.get().architecture().isEmpty();
        } catch (IOException | ClusterException e) {
            return true;
        }
    }

    /// Builds or pulls the images of a plan for `--cluster docker`, unless that is cancelled first.
    ///
    /// @throws ClusterException if it fails
    public static void prepareImages(
            Scenario plan, Consumer<String> notes, Cancellation cancellation) {
        EventLoop loop = new EventLoop();
        ClusterSpec spec = LiveClusters.spec(plan, Path.of("")).withNotes(notes);
        Cancellation.Registration stop = cancellation.onCancel(loop::stop);
        try (stop;
                Cluster cluster = LiveClusters.create(ClusterKind.DOCKER, spec, loop)) {
            loop.runUntil(cluster.prepareImages());
        } catch (CancellationException e) {
            // The first run builds what is missing.
        }
    }
}
