package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.NodeId;
import dev.ordeal.nemesis.cluster.NodeDisks;
import dev.ordeal.nemesis.cluster.NodeHost.Life;
import dev.ordeal.nemesis.fault.DiskFailure;
import dev.ordeal.virtual.world.Disk;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/// The disks of the simulated machines. Each machine has one, and it does what it is told, so nothing has to be tried out.
final class VirtualDisks implements NodeDisks {
    /// How long a loss of power waits for a bad moment.
    private static final int MOMENTS = 200;

    private static final long MOMENT_NANOS = 1_000_000;

    private final VirtualHost host;
    private int losses;
    private boolean losesAll;

    VirtualDisks(VirtualHost host) {
        this.host = host;
    }

    private Disk of(NodeId node) {
        return host.machine(node).disk;
    }

    /// Every other loss of power comes at any time.
    @Override
    public void awaitBadMoment(NodeId node) {
        if (losses++ % 2 == 0 && host.life(node) == Life.RUNNING) {
            awaitBadMoment(of(node));
        }
    }

    /// Waits until a program has made a name safe, and holds it before its next sync.
    private static void awaitBadMoment(Disk disk) {
        disk.seekBadMoment();
        for (int waits = 0; waits < MOMENTS && !disk.isAtBadMoment(); waits++) {
            LockSupport.parkNanos(MOMENT_NANOS);
        }
        disk.stopSeeking();
    }

    @Override
    public void loseAllUnsyncedData(boolean all) {
        losesAll = all;
    }

    @Override
    public void losePower(NodeId node) {
        host.withDiskFault.add(node);
        host.kill(node);
        host.program(node).losePower(losesAll);
    }

    @Override
    public void repair(NodeId node) {
        losePower(node);
        of(node).failing(false);
    }

    @Override
    public void fill(NodeId node) {
        host.withDiskFault.add(node);
        of(node).full(true);
    }

    @Override
    public void empty(NodeId node) {
        of(node).full(false);
    }

    @Override
    public void failSyncs(NodeId node) {
        host.withDiskFault.add(node);
        of(node).failing(true);
    }

    @Override
    public void slowSyncs(Map<NodeId, Long> nanos) {
        host.started()
                .forEach(node -> of(node).slow(Duration.ofNanos(nanos.getOrDefault(node, 0L))));
    }

    @Override
    public boolean isUnwritable(NodeId node) {
        return host.started().contains(node) && (of(node).isFull() || of(node).isFailing());
    }

    @Override
    public Optional<String> failure(DiskFailure failure, NodeId node) {
        Disk disk = of(node);
        return switch (failure) {
            case FULL -> disk.isFull() ? Optional.of("has no room") : Optional.empty();
            case FAIL -> disk.isFailing() ? Optional.of("fails to fsync") : Optional.empty();
            case SLOW -> disk.isSlow() ? Optional.of("takes longer to fsync") : Optional.empty();
            case FLIP -> Optional.empty();
        };
    }
}
