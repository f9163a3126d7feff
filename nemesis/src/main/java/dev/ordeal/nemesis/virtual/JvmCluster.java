package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.OptionalLibraries;
import dev.ordeal.nemesis.cluster.Scheduler;
import dev.ordeal.nemesis.cluster.live.LiveCluster;
import java.util.ArrayList;
import java.util.List;

/// A cluster of ordinary Java programs in one JVM, in virtual time. Whoever starts it runs in the same
/// [simulation][dev.ordeal.virtual.agent.Simulation]; elsewhere it only tells which faults it can inject.
public final class JvmCluster {
    /// What all nodes of a run and their clients can have together, unless the nodes ask for more.
    private static final long HEAP_MEBIBYTES = 3_072;

    private static final long HEAP_OF_CLIENTS = 1_024;

    private JvmCluster() {}

    public static LiveCluster create(ClusterSpec spec, Scheduler scheduler) {
        OptionalLibraries.VIRTUAL_TIME.require();
        return new LiveCluster(spec, scheduler, new JvmHost(spec));
    }

    /// The options with which the JVM of the simulation must start, so that it can run the nodes.
    public static List<String> options(ClusterSpec spec) {
        OptionalLibraries.VIRTUAL_TIME.require();
        // In virtual time there is no way to the outside.
        LiveCluster.download(spec.system());
        JavaCommand command = new JvmHost(spec).command(spec.ids().getFirst());
        long asked = command.heapMebibytes() * spec.ids().size() + HEAP_OF_CLIENTS;
        List<String> options = new ArrayList<>(command.access());
        options.add("-Xmx" + Math.max(HEAP_MEBIBYTES, asked) + "m");
        return options;
    }
}
