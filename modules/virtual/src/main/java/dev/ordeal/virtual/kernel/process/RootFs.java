package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.host.Overlays;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The files of an image, which a program has in place of the real file system. Its users and groups are only pretended there: for the
/// kernel it is always root, and owns every file.
///
/// @param overlays has the root, and perhaps sources of mounts
/// @param mounts a directory before what is below it
/// @param owners by path; any other file belongs to the owner of its directory, and the root to root
/// @param user who the first process is
public record RootFs(
        Overlays overlays,
        Root root,
        List<Mount> mounts,
        Map<String, Owner> owners,
        Credentials user) {
    /// Those of the real machine that it shows.
    static final List<String> DEVICES =
            List.of("/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom");

    /// What the program has at `/`.
    ///
    /// @param files has a directory `proc`
    /// @param onDisk its directories that are on the machine's disk; any other write to it is durable at once
    public record Root(Path files, boolean isWritable, List<Path> onDisk) {
        boolean isDurable(Path file) {
            return file.startsWith(files) && onDisk.stream().noneMatch(file::startsWith);
        }
    }

    /// Shows a file or a directory at a path without links. What is writable is on the machine's disk.
    public record Mount(Path source, String target, boolean isWritable) {}

    public record Owner(int uid, int gid) {}

    public RootFs withUser(Credentials other) {
        return new RootFs(overlays, root, mounts, owners, other);
    }

    /// Who owns a file before any program has changed that.
    public Owner owner(String path) {
        for (String name = path; !name.isEmpty(); name = name.substring(0, name.lastIndexOf('/'))) {
            Owner owner = owners.get(name);
            if (owner != null) {
                return owner;
            }
        }
        return new Owner(0, 0);
    }
}
