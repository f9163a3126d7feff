package dev.ordeal.workloads.run.recovery;

import dev.ordeal.checker.CheckRole;
import dev.ordeal.checker.commit.ClusterFacts;
import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.client.Completion;
import dev.ordeal.nemesis.client.Operation;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.system.OwnLoad;
import dev.ordeal.workloads.plan.Scenario;
import dev.ordeal.workloads.run.clients.Clients;
import dev.ordeal.workloads.run.control.Polling;
import dev.ordeal.workloads.workload.Workload;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Waits until the log of each node shows an entry that is at least as new as any that was applied when the wait began.
/// Meanwhile it keeps writing: a node that has installed a snapshot logs nothing until the next entry, and buffered output
/// only appears when more follows.
public final class CatchUp {
    /// Followers usually learn of the last commit with the next heartbeat.
    private static final long FIRST_WAIT_NANOS = 500_000_000L;

    /// The lines of this many writes fill the usual output buffers. Later writes are further apart.
    private static final int QUICK_WRITES = 400;

    private static final long SLOW_PAUSE_NANOS = 1_000_000_000L;

    private final Workload workload;
    private final Cluster cluster;
    private final Clients clients;
    private final String key;
    private final Supplier<String> values;
    private final Predicate<NodeId> isFailed;
    private int writes;
    private int client;
    private long nextWriteNanos;

    /// @param key one that was changed after healing, so that further writes hide no loss
    /// @param values gives one that no other operation of the run has
    /// @param isFailed whether a node has failed for good, so that it is not awaited
    public CatchUp(
            Workload workload,
            Cluster cluster,
            Clients clients,
            String key,
            Supplier<String> values,
            Predicate<NodeId> isFailed) {
        this.isFailed = isFailed;
        this.workload = workload;
        this.cluster = cluster;
        this.clients = clients;
        this.key = key;
        this.values = values;
    }

    public static boolean isNeeded(Scenario scenario, Cluster cluster) {
        return !scenario.spec().workload().name().equals(OwnLoad.TESTS)
                && cluster.loggedIndexes().values().stream().anyMatch(index -> index >= 0)
                && scenario.checks().stream()
                        .anyMatch(check -> scenario.roleOf(check) == CheckRole.PROGRESS);
    }

    /// Completes with false if the time is over first.
    public CompletableFuture<Boolean> run(long boundNanos) {
        Polling polling = new Polling(cluster.scheduler());
        return cluster.lookAtNodes()
                .thenCompose(looked -> {
                    long target = indexes().getMax();
                    nextWriteNanos = cluster.scheduler().nanos() + FIRST_WAIT_NANOS;
                    return polling.until(polling.patience(boundNanos), () -> advance(target));
                });
    }

    /// Returns true when the nodes have caught up, or writes have turned out not to reach the logs.
    private boolean advance(long target) {
        LongSummaryStatistics indexes = indexes();
        if (indexes.getMin() >= target || (writes >= QUICK_WRITES && indexes.getMax() == target)) {
            return true;
        }
        long now = cluster.scheduler().nanos();
        if (now >= nextWriteNanos && clients.idle()) {
            nextWriteNanos = writes < QUICK_WRITES ? now : now + SLOW_PAUSE_NANOS;
            write();
        }
        return false;
    }

    /// Stays with a client as long as its node accepts writes.
    private void write() {
        writes++;
        Operation change = workload.change(key, values.get());
        clients.free(client, change)
                .ifPresentOrElse(
                        slot ->
                                clients.begin(
                                        slot,
                                        change,
                                        end -> client += end instanceof Completion.Ok ? 0 : 1),
                        () -> client++);
    }

    private LongSummaryStatistics indexes() {
        return cluster.loggedIndexes().entrySet().stream()
                .filter(node -> !isFailed.test(node.getKey()))
                .filter(node -> ClusterFacts.isReplica(node.getKey().name(), node.getValue() >= 0))
                .mapToLong(Map.Entry::getValue)
                .summaryStatistics();
    }
}
