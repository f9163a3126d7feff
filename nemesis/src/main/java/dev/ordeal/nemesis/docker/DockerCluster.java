package dev.ordeal.nemesis.docker;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.LiveCluster;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.cluster.Scheduler;

/// A cluster of containers. When this process ends, even if it is killed, a watchdog removes the containers and networks, and if that is
/// killed too, the next cluster does.
public final class DockerCluster {
    private DockerCluster() {}

    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        OptionalLibraries.DOCKER.require();
        return create(spec, scheduler, new DockerJavaLauncher());
    }

    /// A cluster whose containers `launcher` starts. The cluster closes it.
    public static LiveCluster create(
            ClusterSpec spec, Scheduler scheduler, ContainerLauncher launcher) {
        return new LiveCluster(spec, scheduler, new DockerHost(spec, launcher));
    }
}
