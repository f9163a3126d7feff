package dev.ordeal.workloads.run.recording;

import dev.ordeal.checker.history.NemesisEvent.LeaderSeen;
import dev.ordeal.nemesis.cluster.Cluster;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.RunThreads;
import dev.ordeal.nemesis.system.NodeStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Polls the nodes for the current leader, and records every change. If the nodes do not record their elections themselves, it also
/// records when nobody leads.
public final class LeaderWatch {
    private static final long INTERVAL_NANOS = 250_000_000L;

    private final Cluster cluster;
    private final Recorder recorder;
    private final boolean recordsGaps;
    private Optional<NodeStatus> last = Optional.empty();

    /// Whether the record says that nobody leads.
    private boolean gap;

    private boolean stopped;

    public LeaderWatch(Cluster cluster, Recorder recorder, boolean recordsGaps) {
        this.cluster = cluster;
        this.recorder = recorder;
        this.recordsGaps = recordsGaps;
    }

    /// Nobody is known to lead before the first answer.
    public void start() {
        recordNoLeader();
        poll();
    }

    private void poll() {
        RunThreads.supervise(
                cluster.scheduler(),
                cluster.leaders()
                        .thenAccept(this::noteLeaders)
                        .whenComplete((done, failure) -> endRunAt(failure)));
    }

    /// Answers that have never named a leader and cannot be read are a mistake in the description.
    private void endRunAt(@Nullable Throwable failure) {
        if (failure != null
                && failure.getCause() instanceof ClusterException mistake
                && last.isEmpty()
                && !stopped) {
            var _ =
                    cluster.scheduler()
                            .after(
                                    0,
                                    () -> {
                                        throw mistake;
                                    });
        }
    }

    private void noteLeaders(List<NodeStatus> leaders) {
        if (!stopped && (cluster.tellsLeaders() || !cluster.sleepsWhenIdle())) {
            NodeStatus.newestLeader(leaders)
                    .ifPresentOrElse(this::recordLeader, this::recordNoLeader);
            // A search pays for each question, and its strikes ask for themselves.
            int factor = cluster.sleepsWhenIdle() ? 20 : 4;
            long interval =
                    cluster.isExact() && last.isPresent()
                            ? factor * INTERVAL_NANOS
                            : INTERVAL_NANOS;
            var _ = cluster.scheduler().after(interval, this::poll);
        }
    }

    private void recordNoLeader() {
        if (recordsGaps && !gap) {
            long term = last.map(NodeStatus::term).orElse(0L);
            recorder.add(now -> new LeaderSeen(now, null, term));
            gap = true;
        }
    }

    private void recordLeader(NodeStatus leader) {
        boolean isSame =
                last.filter(it -> it.node().equals(leader.node()) && it.term() == leader.term())
                        .isPresent();
        if (gap || !isSame) {
            recorder.add(now -> new LeaderSeen(now, leader.node().name(), leader.term()));
        }
        last = Optional.of(leader);
        gap = false;
    }

    public Optional<String> last() {
        return last.map(leader -> leader.node().name());
    }

    public void stop() {
        stopped = true;
    }
}
