package dev.ordeal.virtual.kernel.process;

import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Inode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Tells files apart. Mostly their real inodes do that. But overlayfs gives a file another one when it is copied up, or whenever the kernel
/// drops it from its cache, so a file in an overlay gets a made-up inode, which follows its names.
public final class Inodes {
    private static final long MADE_UP = -2;

    /// What the kernel appends to the last name of an open file.
    private static final String DELETED = " (deleted)";

    private final Predicate<String> isInOverlay;
    private final SortedMap<String, Inode> byName = new TreeMap<>();
    private final Set<Inode> linked = new HashSet<>();
    private long count;

    Inodes(@Nullable RootFs image) {
        isInOverlay = image == null ? path -> false : image.overlays()::contains;
    }

    /// By the supervisor's path, as in all methods that take a [Path].
    public Inode of(Path path) {
        return isInOverlay.test(path.toString()) ? madeUp(path.toString()) : HostFiles.inode(path);
    }

    /// By the program's path, as the kernel tells it.
    public Inode of(Paths paths, String path, Inode real) {
        if (!paths.isInImageOrVolume(path)) {
            return real;
        }
        String name = paths.real(path);
        return isInOverlay.test(name)
                ? madeUp(path.equals("/") ? name.substring(0, name.length() - 1) : name)
                : real;
    }

    /// The same for an entry of a directory. For a mount point in an overlay, the kernel lists the inode of what the mount hides.
    public Inode ofEntry(Paths paths, String directory, String entry, Inode real) {
        Inode inode = of(paths, entry, real);
        boolean isHidden =
                inode.device() != MADE_UP && of(paths, directory, real).device() == MADE_UP;
        return isHidden ? madeUp(entry) : inode;
    }

    private Inode madeUp(String name) {
        return byName.computeIfAbsent(name, first -> new Inode(MADE_UP, ++count));
    }

    /// How many names a file seems to have. Those in a lower layer do not count: a file has one in each image that shares it.
    public int links(Inode inode, String path, int real) {
        if (inode.device() != MADE_UP || linked.contains(inode)) {
            return real;
        }
        return path.endsWith(DELETED) ? 0 : 1;
    }

    public void link(Path from, Path to) {
        if (isInOverlay.test(from.toString())) {
            byName.put(to.toString(), of(from));
            linked.add(of(from));
        }
    }

    public void unlink(Path path) {
        if (isInOverlay.test(path.toString())) {
            byName.put(path + DELETED, of(path));
            byName.remove(path.toString());
        }
    }

    public void rename(Path from, Path to) {
        unlink(to);
        byName.putAll(take(from.toString(), to));
    }

    public void exchange(Path one, Path other) {
        Map<String, Inode> moved = take(one.toString(), other);
        moved.putAll(take(other.toString(), one));
        byName.putAll(moved);
    }

    /// Removes a name and those below it, and returns their inodes by their new names.
    private Map<String, Inode> take(String from, Path to) {
        Map<String, Inode> moved = new HashMap<>();
        Map<String, Inode> below = byName.subMap(from + '/', from + (char) ('/' + 1));
        below.forEach((name, inode) -> moved.put(to + name.substring(from.length()), inode));
        below.clear();
        Inode own = byName.remove(from);
        if (own != null) {
            moved.put(to.toString(), own);
        }
        return moved;
    }
}
