package dev.ordeal.nemesis.system;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The image in which a node runs in virtual time. Its paths are absolute, and have no links.
///
/// @param image says which image it is: equal for equal images
/// @param root the unpacked image, which the node can only read
/// @param groups the user's supplementary ones
/// @param owners by path; any other file belongs to the owner of its directory
/// @param volumes a directory before what is below it
public record Container(
        String image,
        Path root,
        String workingDirectory,
        Owner user,
        List<Integer> groups,
        Map<String, Owner> owners,
        List<Volume> volumes) {
    public record Owner(int uid, int gid) {}

    /// A directory or a file of which each node has its own.
    ///
    /// @param source what it has at first; it is empty if that is missing
    public record Volume(Kind kind, Path source, String target) {}

    public enum Kind {
        /// On the node's disk, and in the record of the run.
        DATA,
        /// On the node's disk, but for its large parts, such as libraries: those are read-only.
        PROGRAM,
        READ_ONLY,
        /// Empty at each start.
        TMPFS
    }
}
