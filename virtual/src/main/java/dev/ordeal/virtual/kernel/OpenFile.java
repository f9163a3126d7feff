package dev.ordeal.virtual.kernel;

import dev.ordeal.virtual.world.DiskFile;

/// A file on the machine's disk that a program writes to.
///
/// @param appends whether each write goes to its end
record OpenFile(Inode inode, DiskFile disk, boolean appends, boolean syncs) {}
