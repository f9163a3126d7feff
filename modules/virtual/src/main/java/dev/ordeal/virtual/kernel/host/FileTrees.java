package dev.ordeal.virtual.kernel.host;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Copies, moves and deletes real directories with all that is in them. Links are never followed.
public final class FileTrees {
    private FileTrees() {}

    /// Copies with modes and times, but without owners, sockets, pipes and devices. A directory may exist already.
    public static void copy(Path from, Path to, Predicate<Path> isLeftOut) throws IOException {
        BasicFileAttributes file =
                Files.readAttributes(from, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (file.isOther()) {
            return;
        }
        if (file.isDirectory()) {
            Files.createDirectories(to);
            for (Path entry : entries(from)) {
                if (!isLeftOut.test(entry)) {
                    copy(entry, to.resolve(entry.getFileName()), isLeftOut);
                }
            }
        } else {
            Files.copy(from, to, NOFOLLOW_LINKS);
        }
        copyAttributes(from, to);
    }

    /// The owner of a directory can always change it, so that an ordinary user can delete the copy.
    static void copyAttributes(Path from, Path to) throws IOException {
        BasicFileAttributes file =
                Files.readAttributes(from, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (!file.isSymbolicLink()) {
            int mode = (int) Files.getAttribute(from, "unix:mode") & 01777;
            Files.setAttribute(to, "unix:mode", mode | (file.isDirectory() ? 0700 : 0400));
        }
        Files.getFileAttributeView(to, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                .setTimes(file.lastModifiedTime(), null, null);
    }

    /// Moves a directory without renaming it or any directory in it.
    static void moveFileByFile(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from, NOFOLLOW_LINKS)) {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
            return;
        }
        FileTime modified = Files.getLastModifiedTime(from);
        copyAttributes(from, Files.createDirectory(to));
        for (Path entry : entriesToRemove(from)) {
            moveFileByFile(entry, to.resolve(entry.getFileName()));
        }
        Files.delete(from);
        Files.setLastModifiedTime(to, modified);
    }

    static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
            for (Path entry : entriesToRemove(path)) {
                delete(entry);
            }
        }
        Files.delete(path);
    }

    private static List<Path> entriesToRemove(Path directory) throws IOException {
        return entries(Files.setAttribute(directory, "unix:mode", 0700));
    }

    public static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
