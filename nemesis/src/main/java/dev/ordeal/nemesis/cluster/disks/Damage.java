package dev.ordeal.nemesis.cluster.disks;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.Flip;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.system.DurableFiles;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Flips bits on the disks of real nodes, and records the consequences. One thread flips; any thread may ask.
public final class Damage {
    private final ClusterSpec spec;
    private final NodeHost host;
    private final RandomGenerator random;

    /// The damage that a node may repair, and that is undone if it cannot.
    public final DamagedFiles files;

    /// The changes on the disks of nodes that have not started since.
    private final Map<NodeId, Flip> unread = new ConcurrentHashMap<>();

    private final Map<NodeId, String> lost = new ConcurrentHashMap<>();

    public Damage(ClusterSpec spec, NodeHost host, RandomGenerator random) {
        this.spec = spec;
        this.host = host;
        this.random = random;
        this.files = new DamagedFiles(spec, host, random);
    }

    /// Flips a bit on the disk of each of these dead nodes, but damages at most `most` nodes in all.
    public void flip(Collection<NodeId> victims, int most) {
        for (NodeId victim : victims) {
            Set<NodeId> atRisk = flippedOrLost();
            atRisk.addAll(files.atRisk());
            if (!lost.containsKey(victim) && (atRisk.contains(victim) || atRisk.size() < most)) {
                flip(victim);
            }
        }
    }

    public Set<NodeId> flippedOrLost() {
        Set<NodeId> nodes = new TreeSet<>(unread.keySet());
        nodes.addAll(lost.keySet());
        return nodes;
    }

    /// Notes that a damaged node stays down.
    public void giveUp(NodeId node, String lastWords) {
        lost.put(node, lastWords);
    }

    private void flip(NodeId node) {
        try {
            Optional<Flip> drawn = Flip.draw(lengths(node), this::isLog, random);
            if (drawn.isPresent()) {
                Flip flip = drawn.get();
                byte[] bytes = host.read(node, flip.file());
                host.overwrite(node, flip.file(), flip.of(bytes));
                unread.put(node, flip);
            }
        } catch (IOException e) {
            throw new ClusterException("the data of " + node + " cannot be read: " + e, e);
        }
    }

    private boolean isLog(String file) {
        return spec.system() instanceof DurableFiles files && files.isLog(file);
    }

    private SortedMap<String, Integer> lengths(NodeId node) throws IOException {
        SortedMap<String, Integer> lengths = new TreeMap<>();
        host.dataFiles(node)
                .forEach((file, bytes) -> {
                    if (!file.contains("/")) {
                        lengths.put(file, Math.toIntExact(bytes));
                    }
                });
        return lengths;
    }

    /// Notes that the node ended while it was starting, as one with a damaged disk must. Returns whether its disk was damaged.
    public boolean explains(NodeId node, String lastWords) {
        boolean damaged = unread.remove(node) != null;
        if (damaged) {
            lost.put(node, lastWords);
        }
        return damaged;
    }

    /// Whether a bit of the node's data was flipped since it last served.
    public boolean hasUnreadFlip(NodeId node) {
        return unread.containsKey(node);
    }

    /// Notes that the node is ready, with the data that it has read.
    public void read(NodeId node) {
        unread.remove(node);
    }

    public Set<NodeId> lost() {
        return Set.copyOf(lost.keySet());
    }

    /// The known damage to the disks of these nodes, in words; empty if there is none.
    public Optional<String> of(Collection<NodeId> nodes) {
        return nodes.stream()
                .sorted()
                .flatMap(node ->
                        Stream.concat(
                                Optional.ofNullable(unread.get(node)).stream()
                                        .map(flip -> flip + " of " + node + " has changed"),
                                Optional.ofNullable(lost.get(node)).stream()
                                        .map(why -> node + " stays down: " + why)))
                .reduce((one, other) -> one + "; " + other);
    }
}
