package dev.ordeal.node.store;

import dev.ordeal.lab.raft.sim.DiskDirectory;
import dev.ordeal.nemesis.simulated.SimulatedDisk;
import java.io.IOException;
import java.util.random.RandomGenerator;

/// A directory on a simulated disk, with the disk's faults.
public final class SimulatedDirectory extends DiskDirectory {
    private final SimulatedDisk disk;

    public SimulatedDirectory(String owner) {
        this(owner, new SimulatedDisk(owner));
    }

    private SimulatedDirectory(String owner, SimulatedDisk disk) {
        super(owner, disk, Disk.SEGMENT_BYTES, () -> {}, moment -> {}, waste -> {});
        this.disk = disk;
    }

    void losePower() {
        disk.losePower();
    }

    void losePower(RandomGenerator random) {
        disk.losePower(random);
    }

    void flip(String name, long offset, int mask) throws IOException {
        disk.flip(name, offset, mask);
    }

    void capacity(long bytes) {
        disk.capacity(bytes);
    }

    long used() {
        return disk.used();
    }
}
