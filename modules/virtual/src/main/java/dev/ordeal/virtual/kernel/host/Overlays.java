package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Clock.CLOCK_REALTIME;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.FileType.S_IFCHR;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.virtual.kernel.abi.Errno;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Writable views of directories that a run must not change: images, and the user's own. Each is a mount of overlayfs, or a copy where
/// the kernel refuses that. Programs cannot tell the two apart.
///
/// A launcher holds the mounts in a namespace of their own, on a tmpfs that goes with it. The launchers of programs join that namespace.
/// The supervisor cannot, and reaches the same files at the same paths through a link into `/proc`, so it must never resolve such a path.
public final class Overlays implements Closeable {
    /// What the view of a directory is like.
    ///
    /// @param isWritten false if the view only gets mount points
    public record Options(Predicate<Path> isHidden, boolean isWritten) {}

    private final Launcher holder;
    private final IdMap users;
    private final IdMap groups;
    private final Path files;
    private final long openedNanos;

    /// The lower directory of each mount.
    private final Map<Path, Path> mounted = new TreeMap<>();

    /// Where the upper directories are if they cannot be on the tmpfs, which has extended attributes for users since Linux 6.6.
    private @Nullable Path uppersOnDisk;

    private @Nullable String whyCopied;
    private int count;

    /// @param directory a new one, in which the views will be
    public Overlays(Path directory) throws IOException {
        files = Files.createDirectories(directory).toAbsolutePath().resolve("files");
        holder = Launcher.start(List.of("-H", directory.toAbsolutePath().toString()), Map.of());
        holder.awaitReady();
        users = IdMap.of(holder.id, "uid");
        groups = IdMap.of(holder.id, "gid");
        Files.createSymbolicLink(
                files, Files.createDirectory(Path.of("/proc/" + holder.id + "/cwd/files")));
        openedNanos = Files.getLastModifiedTime(files).to(TimeUnit.NANOSECONDS);
    }

    /// The launcher's options that let it see the views.
    public List<String> launcherOptions() {
        return List.of("-n", Integer.toString(holder.id));
    }

    /// A view of an unpacked image, all of whose files have one owner.
    public Path ofImage(Path root) throws IOException {
        return add("images", root, new Options(file -> false, true), !isOwn(root));
    }

    /// A view of any directory, without its sockets, pipes and devices.
    public Path ofDirectory(Path directory, Options options) throws IOException {
        return add("directories", directory, options, true);
    }

    private Path add(String kind, Path source, Options options, boolean inspects)
            throws IOException {
        Path lower = source.toRealPath();
        Path layers = files.resolve(kind).resolve(Integer.toString(++count));
        Path merged = Files.createDirectories(layers.resolve("merged"));
        try {
            Path upper = makeLayers(layers, lower);
            if (inspects) {
                fillUpper(lower, upper, options);
            }
            FileTrees.copyAttributes(lower, upper);
            Launcher.start(
                            List.of("-n", Integer.toString(holder.id), "-O", layers.toString()),
                            Map.of())
                    .awaitSuccess();
            mounted.put(merged, lower);
        } catch (HostException | IOException refused) {
            whyCopied = refused.getMessage();
            FileTrees.copy(lower, merged, options.isHidden);
        }
        return merged;
    }

    /// The mount's options name links, so no path needs escaping.
    ///
    /// @return the upper directory
    private Path makeLayers(Path layers, Path lower) throws IOException {
        Path parent = layers.resolve("changes");
        try {
            requireUserAttributes(Files.createDirectory(parent));
        } catch (IOException olderKernel) {
            if (uppersOnDisk == null) {
                uppersOnDisk = Files.createTempDirectory(Path.of("/var/tmp"), "ordeal-overlays");
            }
            parent = Files.createDirectory(uppersOnDisk.resolve(layers.getFileName()));
            requireUserAttributes(parent);
        }
        Files.createSymbolicLink(layers.resolve("lower"), lower);
        for (String name : List.of("upper", "work")) {
            Files.createSymbolicLink(
                    layers.resolve(name), Files.createDirectory(parent.resolve(name)));
        }
        return parent.resolve("upper");
    }

    /// Without them overlayfs mounts, and fails later: it cannot replace a directory of the lower layer.
    private static void requireUserAttributes(Path directory) throws IOException {
        Files.setAttribute(directory, "user:ordeal", new byte[1]);
    }

    /// Hides files by whiteouts, and copies those that the kernel could not.
    private void fillUpper(Path lower, Path upper, Options options) throws IOException {
        for (Path entry : FileTrees.entries(lower)) {
            Path above = upper.resolve(entry.getFileName());
            if (options.isHidden.test(entry)
                    || (boolean) Files.getAttribute(entry, "isOther", NOFOLLOW_LINKS)) {
                Files.createDirectories(upper);
                whiteOut(above);
            } else if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
                if (options.isWritten && !isOwn(entry)) {
                    Files.createDirectories(upper);
                    FileTrees.copy(entry, above, options.isHidden);
                }
            } else if (isMountPoint(entry, lower)) {
                FileTrees.copy(entry, above, options.isHidden);
                Files.setAttribute(above, "user:overlay.opaque", new byte[] {'y'});
            } else {
                fillUpper(entry, isOwn(entry) ? above : Files.createDirectories(above), options);
            }
        }
        if (Files.exists(upper)) {
            FileTrees.copyAttributes(lower, upper);
        }
    }

    /// An ordinary user's namespace has no ids for the files of others, so the kernel cannot copy those up.
    private boolean isOwn(Path file) throws IOException {
        Map<String, Object> owner = Files.readAttributes(file, "unix:uid,gid", NOFOLLOW_LINKS);
        return owner.get("uid") instanceof Integer uid
                && users.maps(uid)
                && owner.get("gid") instanceof Integer gid
                && groups.maps(gid);
    }

    /// overlayfs does not look into another file system.
    private static boolean isMountPoint(Path directory, Path parent) throws IOException {
        return !Files.getAttribute(directory, "unix:dev")
                .equals(Files.getAttribute(parent, "unix:dev"));
    }

    private static void whiteOut(Path path) {
        long result =
                Linux.call(SystemCall.MKNODAT, AT_FDCWD, Linux.path(path.toString()), S_IFCHR, 0);
        if (result < 0) {
            throw new HostException("hide a file in an overlay", "mknodat", Errno.ofRaw(result));
        }
    }

    /// Why a view is a copy; empty if none is.
    public Optional<String> whyCopied() {
        return Optional.ofNullable(whyCopied);
    }

    /// Whether a path of the supervisor is in one of the views.
    public boolean contains(String path) {
        return path.startsWith(files.toString());
    }

    public boolean isOfImage(Path path) {
        return path.startsWith(files.resolve("images"));
    }

    /// Whether the real time of a file was set during the run, so that it means nothing.
    public boolean isRecent(long realNanos) {
        return realNanos >= openedNanos && realNanos <= Linux.clock(CLOCK_REALTIME);
    }

    /// Moves a directory into the upper layer: overlayfs refuses to rename one of the lower layer, with `EXDEV`.
    public void makeRenamable(Path directory) throws IOException {
        boolean mayBeLower =
                mounted.entrySet().stream()
                        .anyMatch(mount ->
                                directory.startsWith(mount.getKey())
                                        && Files.isDirectory(
                                                mount.getValue()
                                                        .resolve(
                                                                mount.getKey()
                                                                        .relativize(directory))));
        if (mayBeLower) {
            Path aside = directory.resolveSibling(".ordeal-renamed");
            try {
                Files.move(directory, aside, StandardCopyOption.ATOMIC_MOVE);
            } catch (AtomicMoveNotSupportedException isLower) {
                FileTrees.moveFileByFile(directory, aside);
            }
            Files.move(aside, directory, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    @Override
    public void close() throws IOException {
        if (Files.deleteIfExists(files)) {
            holder.kill();
            var _ = holder.awaitEnd();
            if (uppersOnDisk != null) {
                FileTrees.delete(uppersOnDisk);
            }
        }
    }
}
