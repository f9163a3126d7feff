package dev.ordeal.virtual.kernel;

/// A real file, whatever its names are.
///
/// @param device the number of the file system, which tells equal numbers of inodes apart
record Inode(long device, long number) {}
