package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.workloads.plan.RunSpec.ClusterKind;
import dev.ordeal.workloads.session.LiveClusters;
import java.util.List;

/// Downloads programs and builds images before a run in virtual time. That can take many minutes, so a cancellation ends it.
final class Preparation {
    private Preparation() {}

    /// Returns the options for the JVM of the simulation.
    ///
    /// @throws ClusterException if it fails, or is cancelled
    static List<String> run(ClusterKind kind, ClusterSpec spec, Cancellation cancellation) {
        Cancellation.Registration stop = cancellation.onCancel(Thread.currentThread()::interrupt);
        try (stop) {
            return LiveClusters.options(kind, spec);
        } catch (RuntimeException e) {
            throw cancellation.isCancelled()
                    ? new ClusterException("interrupted before the nodes started", e)
                    : e;
        } finally {
            if (cancellation.isCancelled()) {
                Thread.interrupted();
            }
        }
    }
}
