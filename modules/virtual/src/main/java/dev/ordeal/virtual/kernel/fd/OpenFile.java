package dev.ordeal.virtual.kernel.fd;

import dev.ordeal.virtual.kernel.host.Inode;
import dev.ordeal.virtual.world.DiskFile;
import java.util.concurrent.atomic.AtomicInteger;

/// A file on the machine's disk that a program writes to.
///
/// @param appends whether each write goes to its end
/// @param seenErrors the number of the file's writeback errors that it was told of, or that came before it was opened
public record OpenFile(
        Inode inode,
        DiskFile disk,
        boolean appends,
        boolean syncs,
        boolean isDirect,
        AtomicInteger seenErrors) {
    private static final int SECTOR_BYTES = 512;

    /// Whether pages of the file were dropped since this was last asked.
    public boolean takeWritebackError() {
        return seenErrors.getAndSet(disk.writebackErrors()) != disk.writebackErrors();
    }

    /// Whether `O_DIRECT` allows a transfer. The real file system may be tmpfs, which allows all.
    public boolean isAligned(long offset, long size) {
        return !isDirect || (offset | size) % SECTOR_BYTES == 0;
    }
}
