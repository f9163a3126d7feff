package dev.ordeal.virtual.kernel.host;

/// A real file, whatever its names are.
///
/// @param device the number of the file system, which tells equal numbers of inodes apart
public record Inode(long device, long number) {}
