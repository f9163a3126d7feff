package dev.ordeal.virtual.kernel.fd;

import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.world.DiskFile;

/// A file on the machine's disk that a program writes to.
///
/// @param appends whether each write goes to its end
public record OpenFile(
        Inode inode, DiskFile disk, boolean appends, boolean syncs, boolean isDirect) {
    private static final int SECTOR_BYTES = 512;

    /// Whether `O_DIRECT` allows a transfer. The real file system may be tmpfs, which allows all.
    public boolean isAligned(long offset, long size) {
        return !isDirect || (offset | size) % SECTOR_BYTES == 0;
    }
}
