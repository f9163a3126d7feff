package dev.ordeal.nemesis.cluster.disks;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.cluster.Watchdog;
import dev.ordeal.nemesis.fault.DiskFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Gives each node of a cluster on this machine a [LoopDisk].
public final class LoopDisks implements NodeDisks {
    private final NodeHost host;
    private final Path directory;
    private final Map<NodeId, LoopDisk> disks = new ConcurrentHashMap<>();
    private @Nullable Watchdog watchdog;

    public LoopDisks(NodeHost host, Path directory) {
        this.host = host;
        this.directory = directory;
    }

    /// The program of the watchdog: it removes the disks of a run whose tool has ended.
    public static void main(String[] args) {
        Watchdog.awaitEndOfTool();
        LoopDisk.removeOrphans();
    }

    @Override
    public void removeOrphans() {
        LoopDisk.removeOrphans();
    }

    @Override
    public void open() {
        watchdog = Watchdog.start(LoopDisks.class);
        LoopDisk.share(directory);
    }

    @Override
    public void add(NodeId node) {
        disks.computeIfAbsent(node, added -> LoopDisk.open(directory, added.name()));
    }

    private LoopDisk of(NodeId node) {
        return Objects.requireNonNull(disks.get(node), () -> node + " has no disk of its own");
    }

    @Override
    public void losePower(NodeId node) {
        paused(node).losePower(() -> host.kill(node));
    }

    @Override
    public void repair(NodeId node) {
        paused(node).repair(() -> host.kill(node));
    }

    /// The disk of a node that does nothing any more.
    private LoopDisk paused(NodeId node) {
        if (host.life(node) != Life.DEAD) {
            host.pause(node);
        }
        return of(node);
    }

    @Override
    public void fill(NodeId node) {
        of(node).fill();
    }

    @Override
    public void empty(NodeId node) {
        of(node).empty();
    }

    @Override
    public void failSyncs(NodeId node) {
        boolean running = host.life(node) == Life.RUNNING;
        if (running) {
            host.pause(node);
        }
        of(node).failSyncs();
        if (running) {
            host.resume(node);
        }
    }

    @Override
    public void slowSyncs(Map<NodeId, Long> nanos) {
        disks.forEach(
                (node, disk) -> disk.slowSyncs(Duration.ofNanos(nanos.getOrDefault(node, 0L))));
    }

    @Override
    public boolean isUnwritable(NodeId node) {
        LoopDisk disk = disks.get(node);
        return disk != null && disk.isUnwritable();
    }

    @Override
    public Optional<String> failure(DiskFailure failure, NodeId node) {
        return switch (failure) {
            case FULL -> of(node).isFull() ? Optional.of("has no room") : Optional.empty();
            case FAIL -> of(node).syncFailure().map(why -> "fails to fsync (" + why + ")");
            case SLOW ->
                    of(node).slowSync()
                            .map(took -> "takes up to " + took.toMillis() + " ms to fsync");
            case FLIP -> Optional.empty();
        };
    }

    @Override
    public void close() {
        disks.values().forEach(LoopDisk::close);
        if (watchdog != null) {
            LoopDisk.unshare(directory);
            watchdog.close();
        }
    }
}
