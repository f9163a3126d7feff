package dev.ordeal.virtual.world;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Directories that are on the disks of several machines. As on one host, a file there has one page cache, so a sync by any machine makes
/// it safe. But the machines lose their power one by one, and that must take nothing away under a program that runs on:
///
/// - A file that another machine has open stays as it is, until that machine loses its power too.
/// - Each machine has its own [journal][Names]. Before one changes or syncs a path, the others commit their changes of that path, so that
///   each journal can be undone alone.
public final class SharedFiles {
    /// Of all these disks, also outside of the directories.
    final Map<Path, DiskFile> files = new TreeMap<>();

    private final List<Path> directories;
    private final List<Disk> disks = new ArrayList<>();
    private final SortedSet<Path> spared = new TreeSet<>();

    public SharedFiles(Collection<Path> directories) {
        this.directories = List.copyOf(directories);
    }

    /// Adds a disk that no program has used yet.
    public void add(Disk disk) {
        disks.add(disk);
        disk.share(this);
    }

    /// The files whose unsynced data has survived a power failure because another machine had them open.
    public List<Path> spared() {
        return List.copyOf(spared);
    }

    boolean isEmpty() {
        return directories.isEmpty();
    }

    boolean contains(Path path) {
        return !isEmpty() && directories.stream().anyMatch(path::startsWith);
    }

    /// A machine is about to change or sync a file or a directory.
    void beforeUse(Disk user, Path path) throws IOException {
        if (contains(path)) {
            commitOthers(user, changed -> path.startsWith(changed) || changed.startsWith(path));
        }
    }

    void commitOthers(Disk user, Predicate<Path> isNeeded) throws IOException {
        for (Disk other : others(user)) {
            other.names.commitUpToLast(isNeeded);
        }
    }

    /// Takes from a disk the files that other machines have open, and commits the names that they rely on.
    void beforePowerFailure(Disk failing) throws IOException {
        Set<String> needed = new HashSet<>();
        for (Disk other : others(failing)) {
            Set<String> open = other.openFiles.get();
            open.forEach(path -> addWithParents(path, needed));
            for (Map.Entry<Path, DiskFile> entry : files.entrySet()) {
                if (open.contains(entry.getKey().toString())) {
                    handOver(entry.getValue(), failing, other);
                }
            }
        }
        for (Map.Entry<Path, DiskFile> entry : files.entrySet()) {
            if (entry.getValue().disks.contains(failing)) {
                beforeUse(failing, entry.getKey());
            } else {
                addWithParents(entry.getKey().toString(), needed);
            }
        }
        failing.names.commitUpToLast(changed -> needed.contains(changed.toString()));
    }

    private void handOver(DiskFile file, Disk from, Disk to) throws IOException {
        if (file.disks.remove(from)) {
            file.disks.add(to);
            file.age();
            if (Files.isRegularFile(file.path) && file.isDirty()) {
                spared.add(file.path);
            }
        }
    }

    private static void addWithParents(String path, Set<String> paths) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
            paths.add(path.substring(0, end));
        }
    }

    private List<Disk> others(Disk disk) {
        return disks.stream().filter(other -> !other.equals(disk)).toList();
    }
}
