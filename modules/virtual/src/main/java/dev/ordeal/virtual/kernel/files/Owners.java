package dev.ordeal.virtual.kernel.files;

import dev.ordeal.virtual.kernel.process.LinuxProcess;
import dev.ordeal.virtual.kernel.process.Paths;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.kernel.process.RootFs.Owner;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The pretended owners of the files of a machine that runs an [image][RootFs]. They are kept by the supervisor's path, and stay when a name goes: a loss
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
        Owner owner = changed.get(process.program.paths.real(path));
        return owner == null ? image.owner(path) : owner;
    }

    void set(LinuxProcess process, String path, Owner owner) {
        changed.put(process.program.paths.real(path), owner);
    }

    void created(LinuxProcess maker, String path) {
        if (maker.credentials != null) {
            set(maker, path, maker.credentials.owner());
        }
    }

    /// A file, or a directory with all in it, has another name.
    void named(LinuxProcess process, String from, String to) {
        Owner owner = of(process, from);
        if (owner != null) {
            set(process, to, owner);
            String source = process.program.paths.real(from);
            new TreeMap<>(changed.subMap(source + '/', source + (char) ('/' + 1)))
                    .forEach(
                            (path, its) -> set(process, to + path.substring(source.length()), its));
        }
    }
}
