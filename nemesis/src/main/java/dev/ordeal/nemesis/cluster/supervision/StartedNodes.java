package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.system.FormsCluster;
import dev.ordeal.nemesis.system.NodeStatus;
import dev.ordeal.nemesis.system.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// What a system can do with its nodes while it forms their cluster.
public record StartedNodes(
        List<NodeId> nodes, NodeHost host, NodeLives lives, NodeWatch watch, StatusReader statuses)
        implements FormsCluster.Started {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    @Override
    public Placement inside(NodeId node) {
        return host.inside(node);
    }

    @Override
    public Placement outside(NodeId node) {
        return host.outside(node);
    }

    @Override
    public List<NodeStatus> leaders() throws InterruptedException {
        return statuses.read(nodes).values().stream().filter(NodeStatus::leads).toList();
    }

    @Override
    public String explainNoLeader() {
        return statuses.explainNoLeader(nodes);
    }

    @Override
    public <T> T await(String failure, FormsCluster.Attempt<T> attempt)
            throws InterruptedException {
        StartPatience patience = lives.patience(List.of());
        while (true) {
            for (NodeId node : nodes) {
                if (watch.hasEnded(node)) {
                    throw new ClusterException.ProgramFailed(
                            node,
                            "%s, because %s ended: %s"
                                    .formatted(failure, node, watch.of(node).lastWords()));
                }
            }
            try {
                return attempt.run();
            } catch (IOException e) {
                if (patience.isOver(System.nanoTime())) {
                    throw new ClusterException(
                            failure + " in time (--start-timeout): " + e.getMessage(), e);
                }
            }
            Thread.sleep(RETRY_INTERVAL);
        }
    }

    /// A container keeps the command with which it was created.
    @Override
    public void changeCommand(NodeId node) {
        if (host.hasContainers()) {
            host.replace(node);
        }
    }
}
