package dev.ordeal.virtual.world;

import java.util.SplittableRandom;

/// A process on a machine. Whoever lets programs in extends it by what their processes have.
public class Node {
    /// The name of its machine.
    public final String name;

    public final Host host;
    public final Disk disk;
    public final MachineClock clock;

    /// Chance for its program, which leaves that of other processes alone.
    public final SplittableRandom random;

    boolean dead;
    boolean paused;
    boolean isAtBreakpoint;

    /// Whether what it does gives [Events].
    public boolean isWatched;

    protected Node(Host host, SplittableRandom random) {
        this.host = host;
        name = host.name;
        disk = host.disk;
        clock = host.clock;
        this.random = random;
    }

    /// Whether the process has ended.
    public final boolean isDead() {
        return dead;
    }

    /// The process ends now: frees what it has outside of the world. Its ports are closed, and none of its strands runs again.
    protected void crashed() {}

    @Override
    public final String toString() {
        return name;
    }
}
