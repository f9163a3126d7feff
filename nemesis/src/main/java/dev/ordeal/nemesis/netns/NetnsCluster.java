package dev.ordeal.nemesis.netns;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import java.util.Optional;

/// A cluster of local processes, each in a network namespace with its own address. The kernel ends them and removes their network when this
/// process ends, even if it is killed. It needs Linux and the programs that [#whyNot()] names.
public final class NetnsCluster {
    private NetnsCluster() {}

    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        return new LiveCluster(spec, scheduler, new NetnsHost(spec));
    }

    /// Why this machine cannot run such a cluster: what is missing and how to install it; empty if it can.
    public static Optional<String> whyNot() {
        return PrivateNetwork.whyNot();
    }
}
