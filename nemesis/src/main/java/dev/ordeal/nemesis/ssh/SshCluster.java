package dev.ordeal.nemesis.ssh;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import java.util.List;

/// A cluster on the [hosts of this process][SshTarget#requireConfigured]. When a connection ends, even because this process is killed,
/// its host removes the run's processes and files by itself.
public final class SshCluster {
    private SshCluster() {}

    /// Creates the cluster, which connects only when it starts.
    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        return new LiveCluster(spec, scheduler, new SshHost(spec));
    }

    static List<SshTarget> requireHosts() {
        try {
            return SshTarget.requireConfigured();
        } catch (IllegalArgumentException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }
}
