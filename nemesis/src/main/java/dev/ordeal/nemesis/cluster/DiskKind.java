package dev.ordeal.nemesis.cluster;

import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// How much the disks of simulated Linux machines forgive.
public enum DiskKind {
    /// Any sync makes all earlier names safe, and a write fails whole.
    LENIENT,

    /// Leaves what ext4, XFS or btrfs can leave after a power failure, a failed fsync, or a write to a full disk.
    STRICT;

    /// The file beside the nodes' directories with a line for each thing that only a strict disk does, if one did.
    public static final String STRICT_EFFECTS = "strict-disk.txt";

    /// Sets this draw apart from all others of the seed.
    private static final long STREAM = 0x6469_736bL << 32;

    /// Half of all seeds have each kind.
    public static DiskKind drawn(long seed) {
        return new SplittableRandom(seed ^ STREAM).nextBoolean() ? STRICT : LENIENT;
    }

    public static Optional<DiskKind> named(String name) {
        return Stream.of(values()).filter(kind -> kind.toString().equals(name)).findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
