package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// Finds the status of nodes, by asking them or from their logs. Blocks.
public record StatusReader(ClusterSpec spec, NodeHost host, NodeLives lives, NodeWatch watch) {
    private static final Duration TIMEOUT = Duration.ofMillis(300);

    /// Leaves out the nodes that do not answer.
    public Map<NodeId, NodeStatus> read(List<NodeId> nodes) throws InterruptedException {
        if (!(spec.system() instanceof Leadership leadership)) {
            return Map.of();
        }
        return leadership.leaderLines().isEmpty() ? ask(nodes, leadership) : fromLogs(nodes);
    }

    private Map<NodeId, NodeStatus> ask(List<NodeId> nodes, Leadership leadership)
            throws InterruptedException {
        Map<NodeId, NodeStatus> status = new ConcurrentSkipListMap<>();
        Workers.forEach(
                nodes,
                node -> {
                    try {
                        if (!spec.isAbsent(node)) {
                            Leadership installed =
                                    spec.systemOf(node) instanceof Leadership own
                                            ? own
                                            : leadership;
                            status.put(node, installed.status(host.outside(node), TIMEOUT));
                        }
                    } catch (IOException e) {
                        // It does not answer.
                    }
                });
        return status;
    }

    private Map<NodeId, NodeStatus> fromLogs(List<NodeId> nodes) {
        Map<NodeId, NodeStatus> status = new TreeMap<>();
        nodes.stream()
                .filter(lives::isRunning)
                .forEach(node -> status.put(node, watch.leader.statusOf(node)));
        return status;
    }
}
