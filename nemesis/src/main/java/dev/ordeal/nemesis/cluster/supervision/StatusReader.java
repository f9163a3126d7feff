package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.OneLine;
import dev.ordeal.nemesis.cluster.Workers;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// Finds the status of nodes, by asking them or from their logs. Blocks.
public record StatusReader(ClusterSpec spec, NodeHost host, NodeLives lives, NodeWatch watch) {
    private static final Duration TIMEOUT = Duration.ofMillis(300);
    private static final Duration QUOTE_TIMEOUT = Duration.ofSeconds(1);

    /// Leaves out the nodes that do not answer.
    public Map<NodeId, NodeStatus> read(List<NodeId> nodes) throws InterruptedException {
        if (!(spec.system() instanceof Leadership leadership)) {
            return Map.of();
        }
        return leadership.leaderLines().isEmpty() ? ask(nodes, leadership) : fromLogs(nodes);
    }

    /// Returns a clause for the user that says why no node is known to lead. If there is a leader query, it quotes the first
    /// answer or error, because the query itself may be wrong.
    public String explainNoLeader(List<NodeId> nodes) {
        if (!(spec.system() instanceof Leadership leadership)) {
            return "the nodes do not report who leads";
        }
        if (!leadership.leaderLines().isEmpty()) {
            return "no running node has logged the line of a leader";
        }
        return nodes.stream()
                .filter(node -> !spec.isAbsent(node))
                .flatMap(node -> quoteAnswer(node, leadership).stream())
                .findFirst()
                .orElse("none says that it does");
    }

    private Optional<String> quoteAnswer(NodeId node, Leadership leadership) {
        try {
            return selectInstalled(node, leadership)
                    .quoteStatus(host.outside(node), QUOTE_TIMEOUT)
                    .map(text ->
                            "%s answered the leader query with \"%s\""
                                    .formatted(node, OneLine.quote(text)));
        } catch (IOException e) {
            return Optional.of(
                    "the leader query of %s ended with: %s"
                            .formatted(node, OneLine.quote(String.valueOf(e.getMessage()))));
        }
    }

    /// During an upgrade, a node may run another version than the tested one.
    private Leadership selectInstalled(NodeId node, Leadership tested) {
        return spec.systemOf(node) instanceof Leadership own ? own : tested;
    }

    private Map<NodeId, NodeStatus> ask(List<NodeId> nodes, Leadership leadership)
            throws InterruptedException {
        Map<NodeId, NodeStatus> status = new ConcurrentSkipListMap<>();
        Workers.forEach(
                nodes,
                node -> {
                    try {
                        if (!spec.isAbsent(node)) {
                            Leadership installed = selectInstalled(node, leadership);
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
