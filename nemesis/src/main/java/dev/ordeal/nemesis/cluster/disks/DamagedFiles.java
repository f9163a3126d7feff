package dev.ordeal.nemesis.cluster.disks;

import static java.util.stream.Collectors.joining;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.ProbeResult;
import dev.ordeal.nemesis.fault.FileDamage;
import dev.ordeal.nemesis.system.DataFiles;
import dev.ordeal.nemesis.system.NodeRoles;
import dev.ordeal.nemesis.system.Services;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/// Damages the [DataFiles] of nodes that are down, and restores those of nodes that refuse them. One thread damages; any thread may ask.
///
/// No system can keep its data if most copies are damaged. A node that has served with a damaged file may have the damage for good, so it
/// counts towards the minority for the rest of the run. A node that was restored before it served does not.
public final class DamagedFiles {
    /// The content of a file is kept in memory.
    private static final long MAX_BYTES = 256 << 20;

    private final ClusterSpec spec;
    private final NodeHost host;
    private final RandomGenerator random;

    /// The last damage to each node, unless it was undone.
    private final Map<NodeId, FileChange> changes = new ConcurrentHashMap<>();

    /// The nodes that have not served since their last damage.
    private final Set<NodeId> unproven = ConcurrentHashMap.newKeySet();

    private final Set<NodeId> servedWithDamage = ConcurrentHashMap.newKeySet();

    /// What the last strike has done to each of its nodes, and what became of it.
    private final Map<NodeId, Outcome> outcomes = new ConcurrentHashMap<>();

    private record Outcome(boolean isDamaged, String words) {}

    DamagedFiles(ClusterSpec spec, NodeHost host, RandomGenerator random) {
        this.spec = spec;
        this.host = host;
        this.random = random;
    }

    /// The nodes whose data may be damaged.
    Set<NodeId> atRisk() {
        Set<NodeId> nodes = new TreeSet<>(unproven);
        nodes.addAll(servedWithDamage);
        return nodes;
    }

    public boolean isAtRisk(NodeId node) {
        return isUnproven(node) || servedWithDamage.contains(node);
    }

    public boolean isUnproven(NodeId node) {
        return unproven.contains(node);
    }

    /// Damages a file of a dead node, unless more than a minority of its replicas would be at risk. Returns whether it did.
    ///
    /// @param alsoAtRisk because of other faults
    public boolean damage(FileDamage.Kind kind, NodeId node, Set<NodeId> alsoAtRisk) {
        List<NodeId> replicas = replicasOf(node);
        List<NodeId> others =
                replicas.stream()
                        .filter(other -> !other.equals(node))
                        .filter(other -> isAtRisk(other) || alsoAtRisk.contains(other))
                        .toList();
        int voters = NodeRoles.of(spec.system(), replicas).selectVoters(replicas).size();
        if (2 * (others.size() + 1) >= voters) {
            String names = others.stream().map(NodeId::name).collect(joining(", "));
            spare(
                    node,
                    "only a minority of its replicas may be damaged"
                            + (others.isEmpty() ? "" : ", and that is " + names));
            return false;
        }
        if (isUnproven(node)) {
            spare(node, "it has not served since its last damage");
            return false;
        }
        try {
            Optional<FileChange> drawn = draw(kind, node);
            if (drawn.isEmpty()) {
                spare(
                        node,
                        "it has no data in %s that belongs to this run alone"
                                .formatted(DataFiles.of(spec.system(), node)));
                return false;
            }
            FileChange change = drawn.get();
            host.overwrite(node, change.file, change.damaged());
            changes.put(node, change);
            unproven.add(node);
            outcomes.put(node, new Outcome(true, change + " on " + node));
            return true;
        } catch (IOException e) {
            throw new ClusterException("the data of " + node + " cannot be read: " + e, e);
        }
    }

    /// The nodes of its service. A compose file usually has a service for each replica, and these then name the same files.
    private List<NodeId> replicasOf(NodeId node) {
        Services services = spec.services();
        List<NodeId> ofService = services.of(node).nodes();
        List<String> patterns = DataFiles.of(spec.system(), node);
        return ofService.size() > 1
                ? ofService
                : services.nodes().stream()
                        .filter(other ->
                                services.of(other).nodes().size() == 1
                                        && DataFiles.of(spec.system(), other).equals(patterns))
                        .toList();
    }

    /// Notes why a strike leaves a node's files alone.
    public void spare(NodeId node, String why) {
        outcomes.put(node, new Outcome(false, node + " keeps its files, because " + why));
    }

    private Optional<FileChange> draw(FileDamage.Kind kind, NodeId node) throws IOException {
        List<PathMatcher> patterns =
                DataFiles.of(spec.system(), node).stream()
                        .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
                        .toList();
        List<String> files = new ArrayList<>();
        host.dataFiles(node)
                .forEach((file, bytes) -> {
                    if (bytes <= MAX_BYTES
                            && patterns.stream().anyMatch(glob -> glob.matches(Path.of(file)))) {
                        files.add(file);
                    }
                });
        Optional<FileChange> change = Optional.empty();
        while (change.isEmpty() && !files.isEmpty()) {
            String file = files.remove(random.nextInt(files.size()));
            change = FileChange.draw(kind, file, host.read(node, file), random);
        }
        return change;
    }

    /// Notes that a node is ready. Returns whether it was restored, and is now as if it had never been damaged.
    public boolean served(NodeId node) {
        if (!unproven.remove(node)) {
            return false;
        }
        if (changes.containsKey(node)) {
            servedWithDamage.add(node);
            addOutcome(node, "it started with that");
        }
        return !servedWithDamage.contains(node);
    }

    /// Undoes the last damage to a node that has refused it, and is dead. Returns false if there is none, or if that would take away what
    /// the node has written while it served.
    public boolean restore(NodeId node) {
        FileChange change = changes.remove(node);
        if (change == null) {
            return false;
        }
        Optional<byte[]> content;
        try {
            content = change.undoneIn(host.read(node, change.file));
        } catch (IOException e) {
            content = Optional.empty(); // The node has moved the file away.
        }
        Optional<byte[]> restored =
                content.or(() -> Optional.of(change.original).filter(old -> isUnproven(node)));
        restored.ifPresent(bytes -> host.overwrite(node, change.file, bytes));
        addOutcome(
                node, restored.isPresent() ? "it got the file back after refusing it" : "it ended");
        return restored.isPresent();
    }

    private void addOutcome(NodeId node, String words) {
        outcomes.computeIfPresent(
                node, (same, old) -> new Outcome(old.isDamaged, old.words + ", and " + words));
    }

    /// Whether the last strike at these nodes has damaged one of them.
    public ProbeResult outcome(Collection<NodeId> nodes) {
        List<Outcome> known =
                nodes.stream().filter(outcomes::containsKey).map(outcomes::get).toList();
        return new ProbeResult(
                known.stream().anyMatch(Outcome::isDamaged),
                known.stream().map(Outcome::words).collect(joining("; ")));
    }
}
