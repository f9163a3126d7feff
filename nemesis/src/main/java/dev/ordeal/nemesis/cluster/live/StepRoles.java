package dev.ordeal.nemesis.cluster.live;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.supervision.StatusReader;
import dev.ordeal.nemesis.system.DescribedInJava;
import dev.ordeal.nemesis.system.FaultStep;
import dev.ordeal.nemesis.system.FaultStep.Role;
import dev.ordeal.nemesis.system.Leadership;
import dev.ordeal.nemesis.system.NodeStatus;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the nodes that have each [Role] in one strike of a defined fault. Blocks.
final class StepRoles {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final List<NodeId> targets;

    /// The nodes of the targets' services.
    private final List<NodeId> peers;

    private final StatusReader statuses;
    private volatile @Nullable NodeId follower;

    StepRoles(ClusterSpec spec, Collection<NodeId> targets, StatusReader statuses) {
        this.targets = List.copyOf(targets);
        this.statuses = statuses;
        this.peers =
                targets.stream()
                        .flatMap(target -> spec.services().of(target).nodes().stream())
                        .distinct()
                        .toList();
    }

    List<NodeId> targets() {
        return targets;
    }

    /// Returns the nodes with this role, at least one.
    List<NodeId> find(Role role) throws IOException {
        return switch (role) {
            case TARGET -> targets;
            case ALL -> peers;
            case OTHERS -> findOthers();
            case OTHER -> List.of(findOthers().getFirst());
            case LEADER -> List.of(awaitLeader(FaultStep.DEFAULT_TIMEOUT).node());
            case FOLLOWER -> List.of(findFollower());
        };
    }

    /// They begin after the first target, so that the strikes at different targets choose different nodes.
    private List<NodeId> findOthers() throws IOException {
        int first = peers.indexOf(targets.getFirst());
        List<NodeId> others =
                Stream.concat(peers.stream().skip(first), peers.stream().limit(first))
                        .filter(Predicate.not(targets::contains))
                        .toList();
        if (others.isEmpty()) {
            throw new IOException("there is no other node than the target");
        }
        return others;
    }

    private NodeId findFollower() throws IOException {
        NodeId chosen = follower;
        if (chosen == null) {
            Optional<NodeId> leader = findLeader().map(NodeStatus::node);
            List<NodeId> others = peers.size() > targets.size() ? findOthers() : List.of();
            chosen =
                    Stream.concat(others.stream(), targets.stream())
                            .filter(node -> !leader.equals(Optional.of(node)))
                            .findFirst()
                            .orElseThrow(() -> new IOException("there is no follower"));
            follower = chosen;
        }
        return chosen;
    }

    Optional<NodeStatus> findLeader() throws InterruptedIOException {
        try {
            return NodeStatus.newestLeader(statuses.read(statuses.spec().ids()).values());
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    NodeStatus awaitLeader(Duration limit) throws IOException {
        if (!(statuses.spec().system() instanceof Leadership)) {
            throw new IOException(
                    statuses.spec().system() instanceof DescribedInJava
                            ? "the TestServer does not say who leads: add leader(…) to it"
                            : "the description does not say who leads: add leader to it");
        }
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            Optional<NodeStatus> leader = findLeader();
            if (leader.isPresent()) {
                return leader.get();
            }
            if (System.nanoTime() > deadline) {
                throw new IOException(
                        "no node became the leader within " + limit.toSeconds() + " s");
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }
}
