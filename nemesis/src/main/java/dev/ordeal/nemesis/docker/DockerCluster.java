package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Deadline;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import java.time.Duration;

/// A cluster of containers. When this process ends, even if it is killed, a watchdog removes the containers and networks, and if that is
/// killed too, the next cluster does.
public final class DockerCluster {
    private static final Duration PROBE_PATIENCE = Deadline.LIMIT.dividedBy(6);

    private DockerCluster() {}

    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        OptionalLibraries.DOCKER.require();
        return create(spec, scheduler, new DockerJavaLauncher());
    }

    /// Whether the engine that [#create(ClusterSpec, Scheduler)] would use answers within seconds.
    public static boolean doesEngineAnswer() {
        try (DockerJavaLauncher launcher = new DockerJavaLauncher()) {
            var _ = launcher.connect(note -> {}, PROBE_PATIENCE);
            return true;
        } catch (ClusterException e) {
            return false;
        }
    }

    /// A cluster whose containers `launcher` starts. The cluster closes it.
    public static LiveCluster create(
            ClusterSpec spec, Scheduler scheduler, ContainerLauncher launcher) {
        return new LiveCluster(spec, scheduler, new DockerHost(spec, launcher));
    }
}
