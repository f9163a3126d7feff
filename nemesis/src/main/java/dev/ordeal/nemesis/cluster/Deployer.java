package dev.ordeal.nemesis.cluster;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeVersions.Version;
import dev.ordeal.nemesis.system.FromImages.Job;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Changes the versions of a cluster's nodes. Its caller stops and starts them, as for the fault `stop`. Called on the scheduler's thread.
public interface Deployer {
    /// When a node has its turn, the earliest first.
    enum Turn {
        /// Its service is new, or a job waits for it, as a migration does for its database.
        PREREQUISITE,
        /// It has completed, and runs again although nothing waits for it.
        ONE_SHOT,
        ANY_TIME,
        REMOVAL
    }

    /// A node to replace.
    ///
    /// @param depth greater than that of the nodes which it depends on
    /// @param jobs those that must have run before it starts
    record Change(NodeId node, String service, Turn turn, int depth, List<Job> jobs) {}

    /// What a deployment does. Both lists are empty if the versions do not differ.
    ///
    /// @param jobs all of the deployed version, since Compose also repeats those that have not changed
    record Changes(List<Change> nodes, List<Job> jobs) {}

    CompletableFuture<Changes> changesTo(Version version);

    /// Fails with [ClusterException.ProgramFailed] if the job does.
    CompletableFuture<Void> run(Job job, Version version);

    /// The nodes have this version when they next start. One that another fault has started meanwhile is killed.
    CompletableFuture<Void> install(Collection<NodeId> nodes, Version version);

    /// Does what Compose does for a new container: runs its `post_start` hooks. Then it waits until a one-shot service has ended.
    CompletableFuture<Void> finish(Change change);
}
