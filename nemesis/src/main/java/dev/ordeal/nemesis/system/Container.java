package dev.ordeal.nemesis.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The image in which a node runs in virtual time. Its paths are absolute, and have no links.
///
/// @param image says which image it is: equal for equal images
/// @param root the unpacked image, which never changes: what the node writes goes to a layer of its own
/// @param groups the user's supplementary ones
/// @param owners by path; any other file belongs to the owner of its directory
/// @param volumes a directory before what is below it
/// @param isReadOnly whether the node can write only to its volumes
public record Container(
        String image,
        Path root,
        String workingDirectory,
        Owner user,
        List<Integer> groups,
        Map<String, Owner> owners,
        List<Volume> volumes,
        boolean isReadOnly) {
    public record Owner(int uid, int gid) {}

    /// A directory or a file that is mounted in the container. Its source never changes.
    ///
    /// @param source what it has at first; it is empty if that is missing
    /// @param sharedAs a name under which all nodes have the same files, where `a/b` is a part of `a`; empty if the node has its own
    public record Volume(Kind kind, Path source, String target, String sharedAs) {
        public Volume(Kind kind, Path source, String target) {
            this(kind, source, target, "");
        }

        public boolean isBindMount() {
            return sharedAs.startsWith("/");
        }

        /// Whether it mounts files that belong to a version of the project. A checkout lacks data and untracked secrets, and may have a
        /// `.gitkeep` in their place.
        public boolean hasProjectFiles() {
            String[] names =
                    source.toFile()
                            .list((directory, name) ->
                                    !name.matches("\\.(gitkeep|gitignore|keep)"));
            return isBindMount() && (names == null ? Files.exists(source) : names.length > 0);
        }
    }

    public enum Kind {
        /// On the node's disk, and in the record of the run.
        DATA,
        /// On the node's disk, but not in the record. Only what the node changes is copied.
        PROGRAM,
        READ_ONLY,
        /// Empty at each start.
        TMPFS
    }
}
