package dev.ordeal.virtual.agent;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files of the user as one simulated machine sees them. Its processes read all of them, and change none: what they write or delete
/// outside of the machine's own folder happens to a copy in that folder, under [#KEPT], and each machine sees its own copies only.
///
/// A path is *seen* by the processes, and *placed* where its file really is.
final class FileView {
    static final String KEPT = "outside";

    private static final Path JVM = Path.of("").toAbsolutePath();

    /// Whatever is written there is gone.
    private static final Set<String> DEVICES =
            Set.of("/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom");

    /// What these hold are no files that could be copied.
    private static final Set<String> KERNEL = Set.of("dev", "proc", "sys");

    /// Copies may be in memory.
    private static final long LARGEST_COPY = 256L << 20;

    private static final int MOST_LINKS = 40;

    private final Path own;
    private final Path workingFolder;
    private final Path kept;

    /// Files of the user that do not exist for this machine any more, and folders of which nothing does.
    private final Set<Path> gone = new HashSet<>();

    /// Folders, and where they are without links.
    private final Map<Path, Path> folders = new HashMap<>();

    private final Set<Path> written = new TreeSet<>();

    /// Files outside of the own folder that are changed in place.
    final Set<Path> shared = new HashSet<>();

    /// Whether a link in the machine's own folder leads to a copy.
    private boolean linked;

    /// @param workingFolder of its processes, which all paths begin at that are not absolute
    FileView(Path own, Path workingFolder) {
        this.own = own.toAbsolutePath().normalize();
        this.workingFolder = workingFolder.toAbsolutePath().normalize();
        this.kept = this.own.resolve(KEPT);
    }

    /// The files outside of the own folder that its processes have written or deleted.
    Set<Path> written() {
        return written;
    }

    // Names

    private static boolean exists(Path placed) {
        return Files.exists(placed, LinkOption.NOFOLLOW_LINKS);
    }

    /// The processes believe to have a working folder of their own.
    private Path absolute(Path path) {
        Path inJvm = JVM.resolve(path).normalize();
        if (isOwn(inJvm) || !inJvm.startsWith(JVM)) {
            return inJvm;
        }
        Path name = JVM.relativize(inJvm);
        Path seen = workingFolder.resolve(name);
        // Compiled programs are in a folder of the JVM.
        boolean isOfJvm = name.getNameCount() > 1 && !exists(place(seen)) && exists(inJvm);
        return isOfJvm ? inJvm : seen;
    }

    private boolean isOwn(Path seen) {
        return seen.startsWith(own) || shared.contains(seen);
    }

    private Path copy(Path seen) {
        return kept.resolve(seen.getRoot().relativize(seen));
    }

    private boolean isGone(Path seen) {
        for (Path each = seen; each != null; each = each.getParent()) {
            if (gone.contains(each)) {
                return true;
            }
        }
        return false;
    }

    /// Where a file is that no link leads to.
    private Path place(Path seen) {
        if (isOwn(seen) || written.isEmpty()) {
            return seen;
        }
        Path copy = copy(seen);
        return exists(copy) || isGone(seen) ? copy : seen;
    }

    /// The path without links.
    ///
    /// @param follows whether the last name may be a link
    private Path direct(Path seen, boolean follows) throws IOException {
        Path at = seen;
        for (int links = 0; links < MOST_LINKS; links++) {
            Path parent = at.getParent();
            if (parent == null) {
                return at;
            }
            at = folder(parent).resolve(at.getFileName());
            Path placed = place(at);
            if (!follows || !Files.isSymbolicLink(placed)) {
                return at;
            }
            at = at.resolveSibling(Files.readSymbolicLink(placed)).normalize();
        }
        throw new FileSystemLoopException(seen.toString());
    }

    private Path folder(Path seen) throws IOException {
        Path known = folders.get(seen);
        if (known == null) {
            known = direct(seen, true);
            folders.put(seen, known);
        }
        return known;
    }

    /// A link appears, or a folder changes its name.
    void forgetFolders() {
        folders.clear();
    }

    // What processes do

    /// Where a file is that is read.
    Path reads(Path path, boolean follows) throws IOException {
        Path seen = absolute(path);
        return written.isEmpty() || (isOwn(seen) && !linked) ? seen : place(direct(seen, follows));
    }

    /// Where a file is that the JDK has opened with this name, or at this place.
    Path placeOf(Path path) throws IOException {
        Path seen = absolute(path);
        return isOwn(seen) ? seen : reads(seen, true);
    }

    /// The path that the processes take for the real one.
    Path real(Path path) throws IOException {
        return direct(absolute(path), true);
    }

    /// Where a file is, or will be, that is opened to be written, or created.
    ///
    /// @param empties whether its content does not matter
    Path opens(Path path, boolean follows, boolean empties) throws IOException {
        Path named = absolute(path);
        Path seen = direct(named, follows);
        if (isOwn(seen) || DEVICES.contains(seen.toString())) {
            return seen;
        }
        boolean isThere = !isGone(seen) && exists(seen);
        if (!exists(copy(seen))
                && (isThere ? !Files.isWritable(seen) : !isFolder(seen.getParent()))) {
            return isGone(seen) ? copy(seen) : seen; // Where it fails.
        }
        return copied(named, seen, empties);
    }

    /// Where a file is that gets other attributes, or another name beside its own.
    Path changes(Path path, boolean follows) throws IOException {
        Path named = absolute(path);
        Path seen = direct(named, follows);
        return isOwn(seen) || !exists(place(seen)) ? place(seen) : copied(named, seen, false);
    }

    private Path copied(Path named, Path seen, boolean empties) throws IOException {
        Path copy = copy(seen);
        if (!exists(copy)) {
            if (!isGone(seen) && exists(seen)) {
                copies(seen, copy, empties);
            } else {
                Files.createDirectories(copy.getParent());
            }
        }
        linked |= isOwn(named);
        written.add(seen);
        return copy;
    }

    /// Whether files can be created there.
    private boolean isFolder(@Nullable Path seen) {
        return seen != null && Files.isDirectory(place(seen)) && Files.isWritable(place(seen));
    }

    private static void copies(Path from, Path to, boolean empties) throws IOException {
        Files.createDirectories(to.getParent());
        boolean isKernel = KERNEL.contains(from.getName(0).toString());
        if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(to);
        } else if (empties || isKernel) {
            Files.createFile(to);
        } else if (Files.isRegularFile(from) && Files.size(from) > LARGEST_COPY) {
            throw new FileNotFoundException(
                    "%s cannot be changed in virtual time, where a program changes copies of the user's files: it has %s MiB, and the largest copy %s. Let the program write to {data}"
                            .formatted(from, Files.size(from) >> 20, LARGEST_COPY >> 20));
        } else {
            Files.copy(from, to, LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    /// Where a file is that is deleted.
    Path deletes(Path path) throws IOException {
        Path seen = direct(absolute(path), false);
        Path copy = copy(seen);
        if (isOwn(seen)) {
            return seen;
        }
        if (isGone(seen) || !exists(seen)) {
            return place(seen);
        }
        if (seen.getParent() == null || !Files.isWritable(seen.getParent())) {
            return seen; // Where it fails.
        }
        if (Files.isDirectory(place(seen), LinkOption.NOFOLLOW_LINKS) && !names(seen).isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
        if (!exists(copy)) {
            copies(seen, copy, false);
        }
        written.add(seen);
        gone.add(seen);
        return copy;
    }

    /// Where a file or a folder is that gets another name.
    Path moves(Path path) throws IOException {
        forgetFolders();
        Path seen = direct(absolute(path), false);
        if (isOwn(seen) || isGone(seen) || !exists(seen)) {
            return place(seen);
        }
        copiesAll(seen);
        written.add(seen);
        gone.add(seen);
        return copy(seen);
    }

    private void copiesAll(Path seen) throws IOException {
        if (!exists(copy(seen))) {
            copies(seen, copy(seen), false);
        }
        if (Files.isDirectory(seen, LinkOption.NOFOLLOW_LINKS)) {
            for (Path name : names(seen)) {
                if (place(seen.resolve(name)).startsWith(seen)) {
                    copiesAll(seen.resolve(name));
                }
            }
        }
    }

    /// The names in a folder.
    Set<Path> names(Path path) throws IOException {
        Path seen = direct(absolute(path), true);
        Path placed = place(seen);
        Set<Path> names = new LinkedHashSet<>(namesIn(placed));
        if (!placed.equals(seen) && !isGone(seen) && Files.isDirectory(seen)) {
            names.addAll(namesIn(seen));
        }
        names.removeIf(
                name -> placed.resolve(name).equals(kept) || !exists(place(seen.resolve(name))));
        return names;
    }

    private static List<Path> namesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(Path::getFileName).toList();
        }
    }
}
