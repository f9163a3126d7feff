package dev.ordeal.nemesis.cluster.upgrades;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ResultsDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares and updates the files of two versions of a project. It leaves out what Git, Ordeal and Python put there.
public final class ProjectTree {
    private static final String BYTECODE = "__pycache__";

    private ProjectTree() {}

    /// Whether two files or directories have the same content. Two that are missing have.
    public static boolean areEqual(Path one, Path other) {
        return one.equals(other)
                || ClusterException.attempt(
                        "compare " + one + " with " + other,
                        () -> haveSameContent(target(one), target(other)));
    }

    private static Path target(Path path) throws IOException {
        return Files.exists(path) ? path.toRealPath() : path;
    }

    private static boolean haveSameContent(Path one, Path other) throws IOException {
        if (isDirectory(one) && isDirectory(other)) {
            for (String name : names(one, other)) {
                if (!haveSameContent(one.resolve(name), other.resolve(name))) {
                    return false;
                }
            }
            return true;
        }
        if (Files.isSymbolicLink(one) && Files.isSymbolicLink(other)) {
            return Files.readSymbolicLink(one).equals(Files.readSymbolicLink(other));
        }
        return (Files.isRegularFile(one) && Files.isRegularFile(other))
                ? Files.mismatch(one, other) < 0
                : !exists(one) && !exists(other);
    }

    /// Applies the differences between two versions to a copy of the first, as `git checkout` does. Files that programs have added stay.
    public static void update(Path copy, Path from, Path to) throws IOException {
        if (isDirectory(from) || isDirectory(to)) {
            if (!isDirectory(copy)) {
                Files.deleteIfExists(copy);
                Files.createDirectory(copy);
            }
            for (String name : names(from, to)) {
                update(copy.resolve(name), from.resolve(name), to.resolve(name));
            }
            if (isDirectory(to) || !copy.toFile().delete()) {
                return;
            }
        } else if (haveSameContent(from, to)) {
            return;
        }
        Files.deleteIfExists(copy);
        if (Files.isRegularFile(to) || Files.isSymbolicLink(to)) {
            Files.copy(to, copy, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        }
        // Python recognizes stale bytecode by times, which the simulation hides.
        Path bytecode = copy.resolveSibling(BYTECODE);
        for (String name : names(bytecode)) {
            Files.deleteIfExists(bytecode.resolve(name));
        }
    }

    private static boolean isDirectory(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static boolean exists(Path path) {
        return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    private static SortedSet<String> names(Path... directories) throws IOException {
        SortedSet<String> names = new TreeSet<>();
        for (Path directory : directories) {
            if (isDirectory(directory) && Files.isReadable(directory)) {
                try (Stream<Path> entries = Files.list(directory)) {
                    entries.filter(entry -> !ResultsDirectories.isOne(entry))
                            .forEach(entry -> names.add(entry.getFileName().toString()));
                }
            }
        }
        names.removeAll(List.of(".git", BYTECODE));
        return names;
    }
}
