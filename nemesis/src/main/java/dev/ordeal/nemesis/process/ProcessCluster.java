package dev.ordeal.nemesis.process;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;

/// A cluster of local processes, on Linux or macOS. The nodes end with this process, even if it is killed: a watchdog kills them, and if
/// that is killed too, the next cluster does.
public final class ProcessCluster {
    private ProcessCluster() {}

    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        return new LiveCluster(spec, scheduler, new ProcessHost(spec));
    }
}
