package dev.ordeal.virtual.agent;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullUnmarked;

/// Leads the JDK's file classes to where the [FileView] of a simulated machine has a file.
@NullUnmarked
public final class FileHooks {
    /// Methods, and which method here places each path that they are given. One that `opens` gets the argument after the path, too.
    static final Map<String, List<String>> PLACED = new TreeMap<>();

    static final Set<String> ASKED =
            Set.of(
                    "java/io/UnixFileSystem.canonicalize(Ljava/lang/String;)Ljava/lang/String;",
                    "java/io/UnixFileSystem.list(Ljava/io/File;)[Ljava/lang/String;",
                    "java/util/prefs/FileSystemPreferences.lockFile(Z)Z",
                    "java/util/prefs/FileSystemPreferences.unlockFile()V",
                    "sun/nio/fs/UnixPath.toRealPath([Ljava/nio/file/LinkOption;)Ljava/nio/file/Path;",
                    "sun/nio/fs/UnixFileSystemProvider.newDirectoryStream(Ljava/nio/file/Path;Ljava/nio/file/DirectoryStream$Filter;)Ljava/nio/file/DirectoryStream;");

    private static final Set<String> PATHS =
            Set.of("java/io/File", "java/lang/String", "sun/nio/fs/UnixPath");

    private static void placed(String in, String method, String... by) {
        PLACED.put(in + method.replace("PATH", "Lsun/nio/fs/UnixPath;"), List.of(by));
    }

    static {
        String nio = "sun/nio/fs/UnixNativeDispatcher.";
        placed(nio, "open(PATHII)I", "opens");
        placed(nio, "link(PATHPATH)V", "changes", "creates");
        placed(nio, "unlink(PATH)V", "deletes");
        placed(nio, "mknod(PATHIJ)V", "creates");
        placed(nio, "rename(PATHPATH)V", "moves", "creates");
        placed(nio, "mkdir(PATHI)V", "creates");
        placed(nio, "rmdir(PATH)V", "deletes");
        placed(nio, "readlink(PATH)[B", "readsLink");
        placed(nio, "symlink([BPATH)V", "links");
        placed(nio, "stat(PATHLsun/nio/fs/UnixFileAttributes;)V", "reads");
        placed(nio, "stat2(PATHLsun/nio/fs/UnixFileAttributes;)I", "reads");
        placed(nio, "lstat(PATHLsun/nio/fs/UnixFileAttributes;)V", "readsLink");
        placed(nio, "chown(PATHII)V", "changes");
        placed(nio, "lchown(PATHII)V", "changesLink");
        placed(nio, "chmod(PATHI)V", "changes");
        placed(nio, "fchmodat(IPATHII)V", "changes");
        placed(nio, "utimensat(IPATHJJI)V", "changes");
        placed(nio, "opendir(PATH)J", "reads");
        placed(nio, "access(PATHI)I", "reads");
        placed(nio, "statvfs(PATHLsun/nio/fs/UnixFileStoreAttributes;)V", "reads");
        String io = "java/io/UnixFileSystem.";
        placed(io, "getBooleanAttributes(Ljava/io/File;)I", "reads");
        placed(io, "hasBooleanAttributes(Ljava/io/File;I)Z", "reads");
        placed(io, "checkAccess(Ljava/io/File;I)Z", "reads");
        placed(io, "getLastModifiedTime(Ljava/io/File;)J", "reads");
        placed(io, "getLength(Ljava/io/File;)J", "reads");
        placed(io, "getSpace(Ljava/io/File;I)J", "reads");
        placed(io, "setPermission(Ljava/io/File;IZZ)Z", "changes");
        placed(io, "setLastModifiedTime(Ljava/io/File;J)Z", "changes");
        placed(io, "setReadOnly(Ljava/io/File;)Z", "changes");
        placed(io, "createFileExclusively(Ljava/lang/String;)Z", "creates");
        placed(io, "createDirectory(Ljava/io/File;)Z", "creates");
        placed(io, "delete(Ljava/io/File;)Z", "deletes");
        placed(io, "rename(Ljava/io/File;Ljava/io/File;)Z", "moves", "creates");
        placed(
                "com/sun/management/internal/HotSpotDiagnostic.",
                "dumpHeap(Ljava/lang/String;Z)V",
                "creates");
        placed("java/io/FileInputStream.", "open(Ljava/lang/String;)V", "reads");
        placed("java/io/FileOutputStream.", "open(Ljava/lang/String;Z)V", "opensToWrite");
        placed("java/io/RandomAccessFile.", "open(Ljava/lang/String;I)V", "opensAtRandom");
    }

    private static final Path PROCESSES = Path.of("/proc");

    /// Nothing can be there.
    private static final File NOWHERE = new File("/dev/null/nowhere");

    private FileHooks() {}

    static boolean isPath(String type) {
        return PATHS.contains(type);
    }

    private static FileView view() {
        Simulation sim = Simulation.inside();
        return sim == null || OpenFiles.isDiskBusy() ? null : sim.node().neighbours.view;
    }

    /// Whether the running code sees the files of a simulated machine. Only then the methods that do the work of others are called.
    public static boolean isInside() {
        return view() != null;
    }

    interface Work<T> {
        T with(FileView view) throws IOException;
    }

    /// Looks at the real files.
    static <T> T outside(Work<T> work) throws IOException {
        FileView view = view();
        OpenFiles.busy = true;
        try {
            return work.with(view);
        } finally {
            OpenFiles.busy = false;
        }
    }

    // Places

    /// Where a file is of which the JDK may know only the name that the program uses.
    static Path placeOf(Path path) {
        try {
            return view() == null ? path : outside(view -> view.placeOf(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private interface Place {
        Path of(FileView view, Path path) throws IOException;
    }

    /// The place of a path, in whatever type it is given.
    private static Object placed(Object path, Place place) throws IOException {
        if (view() == null || path == null) {
            return path;
        }
        Path placed;
        try {
            Path named = ofProcess(path(path));
            placed = outside(view -> place.of(view, named));
        } catch (IOException e) {
            if (path instanceof File) {
                return NOWHERE; // Its methods answer that they failed.
            }
            throw e;
        }
        if (path instanceof Path) {
            return placed;
        }
        return path instanceof File ? placed.toFile() : placed.toString();
    }

    private static Path path(Object path) throws IOException {
        try {
            return path instanceof Path known ? known : Path.of(path.toString());
        } catch (InvalidPathException e) {
            throw new FileNotFoundException(e.getMessage());
        }
    }

    /// What Linux says about processes: real ones are none of this machine.
    private static Path ofProcess(Path path) {
        if (!path.startsWith(PROCESSES) || path.getNameCount() == 1) {
            return path;
        }
        String name = path.getName(1).toString();
        if (name.length() > 10 || !name.chars().allMatch(Character::isDigit)) {
            return path;
        }
        boolean runs = ProcessHandle.of(Long.parseLong(name)).isPresent();
        Path found = PROCESSES.resolve(runs ? "self" : "0");
        return path.getNameCount() == 2
                ? found
                : found.resolve(path.subpath(2, path.getNameCount()));
    }

    public static Object reads(Object path) {
        return read(path, true);
    }

    public static Object readsLink(Object path) {
        return read(path, false);
    }

    private static Object read(Object path, boolean follows) {
        try {
            return placed(path, (view, named) -> view.reads(named, follows));
        } catch (IOException e) {
            return path; // The JDK finds out what is wrong with it.
        }
    }

    public static Object changes(Object path) throws IOException {
        return placed(path, (view, named) -> view.changes(named, true));
    }

    public static Object changesLink(Object path) throws IOException {
        return placed(path, (view, named) -> view.changes(named, false));
    }

    /// If there is something already, the JDK finds it there.
    public static Object creates(Object path) throws IOException {
        return placed(path, (view, named) -> view.opens(named, false, false));
    }

    public static Object links(Object path) throws IOException {
        FileView view = view();
        if (view != null) {
            view.forgetFolders();
        }
        return creates(path);
    }

    public static Object deletes(Object path) throws IOException {
        return placed(path, FileView::deletes);
    }

    public static Object moves(Object path) throws IOException {
        return placed(path, FileView::moves);
    }

    /// With the flags of the system call.
    public static Object opens(Object path, int flags) throws IOException {
        if ((flags & DiskHooks.WRITES) == 0) {
            return reads(path);
        }
        boolean isNew = (flags & DiskHooks.EXCLUSIVE) != 0;
        boolean empties = (flags & DiskHooks.TRUNCATES) != 0;
        return placed(path, (view, named) -> view.opens(named, !isNew, empties));
    }

    /// RandomAccessFile: 2 is for writing.
    public static Object opensAtRandom(Object path, int mode) throws IOException {
        return (mode & 2) == 0
                ? reads(path)
                : placed(path, (view, named) -> view.opens(named, true, false));
    }

    public static Object opensToWrite(Object path, int appends) throws IOException {
        return placed(path, (view, named) -> view.opens(named, true, appends == 0));
    }

    // Preferences, which no other process of the machine uses at the same time

    public static boolean lockFile(Object preferences, boolean shared) {
        return true;
    }

    public static void unlockFile(Object preferences) {}

    // Folders, and names without links

    public static Object canonicalize(Object system, Object path) throws IOException {
        return real(Path.of(path.toString())).toString();
    }

    private static Path real(Path path) throws IOException {
        if (path.startsWith(PROCESSES.resolve("self"))) {
            Path own = PROCESSES.resolve(Long.toString(ProcessHandle.current().pid()));
            return own.resolve(PROCESSES.resolve("self").relativize(path));
        }
        return outside(view -> view.real(path));
    }

    public static Object toRealPath(Object path, Object options) throws IOException {
        Path named = (Path) path;
        if (!Files.exists(named, (LinkOption[]) options)) {
            throw new NoSuchFileException(named.toString());
        }
        return ((LinkOption[]) options).length == 0
                ? real(named)
                : named.toAbsolutePath().normalize();
    }

    public static Object list(Object system, Object folder) {
        try {
            Set<Path> names = outside(view -> view.names(((File) folder).toPath()));
            return names.stream().map(Path::toString).toArray(String[]::new);
        } catch (IOException e) {
            return null; // As the JDK does.
        }
    }

    public static Object newDirectoryStream(Object provider, Object folder, Object filter)
            throws IOException {
        Path named = (Path) folder;
        if (!Files.exists(named)) {
            throw new NoSuchFileException(named.toString());
        }
        if (!Files.isDirectory(named)) {
            throw new NotDirectoryException(named.toString());
        }
        @SuppressWarnings("unchecked")
        var wanted = (DirectoryStream.Filter<? super Path>) filter;
        List<Path> found = new ArrayList<>();
        for (Path name : outside(view -> view.names(named))) {
            Path file = named.resolve(name);
            if (wanted.accept(file)) {
                found.add(file);
            }
        }
        return new Listing(found.iterator());
    }

    private record Listing(Iterator<Path> iterator) implements DirectoryStream<Path> {
        @Override
        public void close() {}
    }
}
