package dev.ordeal.nemesis.attached;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import dev.ordeal.nemesis.system.Attached;

/// A cluster of nodes that Ordeal does not start. When the cluster is closed, every node runs again and every link is open.
public final class AttachedCluster {
    private AttachedCluster() {}

    /// Makes a cluster of the nodes of an [Attached] system. It refuses a system whose nodes Ordeal would have to start.
    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        if (!(spec.system() instanceof Attached system)) {
            throw new IllegalArgumentException(
                    spec.system().name()
                            + " has no running nodes to attach to: leave --cluster attach out");
        }
        return new LiveCluster(spec, scheduler, new AttachedHost(spec, system));
    }
}
