package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.kernel.process.RootFs.Owner;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The pretended owners of the files of a machine that runs an [image][RootFs]. They are kept by path, and stay when a name goes: a loss
/// of power may bring it back, with another inode.
final class Owners {
    private final SortedMap<String, Owner> changed = new TreeMap<>();

    /// Null unless the process runs in an image.
    ///
    /// @param path without links, as the kernel tells it
    @Nullable Owner of(LinuxProcess process, String path) {
        RootFs image = process.program.paths.image;
        if (image == null) {
            return null;
        }
        if (!path.startsWith("/")
                || path.startsWith("/memfd:")
                || path.endsWith(" (deleted)")
                || Paths.isBelow(path, "/proc")) {
            return Objects.requireNonNull(process.credentials).owner();
        }
        Owner owner = changed.get(path);
        return owner == null ? image.owner(path) : owner;
    }

    void set(String path, Owner owner) {
        changed.put(path, owner);
    }

    void created(LinuxProcess maker, String path) {
        if (maker.credentials != null) {
            set(path, maker.credentials.owner());
        }
    }

    /// A file, or a directory with all in it, has another name.
    void named(LinuxProcess process, String from, String to) {
        Owner owner = of(process, from);
        if (owner != null) {
            set(to, owner);
            new TreeMap<>(changed.subMap(from + '/', from + (char) ('/' + 1)))
                    .forEach((path, its) -> set(to + path.substring(from.length()), its));
        }
    }
}
