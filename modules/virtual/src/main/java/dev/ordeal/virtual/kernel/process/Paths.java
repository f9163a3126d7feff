package dev.ordeal.virtual.kernel.process;

import static dev.ordeal.virtual.kernel.abi.Errno.EAGAIN;
import static dev.ordeal.virtual.kernel.abi.Errno.ENAMETOOLONG;
import static dev.ordeal.virtual.kernel.abi.Fcntl.AT_FDCWD;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_CLOEXEC;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_NOFOLLOW;
import static dev.ordeal.virtual.kernel.abi.Fcntl.O_PATH;
import static dev.ordeal.virtual.kernel.abi.Fcntl.RESOLVE_IN_ROOT;

import dev.ordeal.virtual.kernel.abi.Structs.OpenHow;
import dev.ordeal.virtual.kernel.abi.SystemCall;
import dev.ordeal.virtual.kernel.host.HostFiles;
import dev.ordeal.virtual.kernel.host.Linux;
import dev.ordeal.virtual.kernel.host.Scratch;
import dev.ordeal.virtual.kernel.host.Waiting;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Where the supervisor finds what a program has at a path. The machine has directories of its own for temporary files, and shows the rest of
/// the real file system read-only. With an image it has only that, `/dev/shm` and its volumes.
public final class Paths {
    private static final List<String> OWN = List.of("/tmp", "/var/tmp", "/dev/shm");
    private static final List<String> SETTINGS =
            List.of(
                    "/etc/hosts",
                    "/etc/hostname",
                    "/etc/resolv.conf",
                    "/proc/meminfo",
                    "/proc/cpuinfo",
                    "/proc/loadavg");

    private static final Map<String, String> LINKS =
            Map.of(
                    "/proc/self", "/proc/self/",
                    "/proc/thread-self", "/proc/self/",
                    "/proc/mounts", "/proc/self/mounts",
                    "/proc/net", "/proc/self/net",
                    "/dev/fd", "/proc/self/fd",
                    "/dev/stdin", "/proc/self/fd/0",
                    "/dev/stdout", "/proc/self/fd/1",
                    "/dev/stderr", "/proc/self/fd/2");

    private static final Pattern NOT_OF_IMAGE =
            Pattern.compile(
                    "/(proc|sys|dev/(pts|ptmx|tty))(/.*)?|/memfd:.*|"
                            + String.join("|", RootFs.DEVICES));

    private static final Scratch HOW = new Scratch(OpenHow.SIZE);

    /// The name of what the machine shows at `/sys`, in its directory.
    public static final String SYS = "sys";

    private static final int MOST_LINKS = 40;
    private static final char NO_CHARACTER = 0xfffd;

    /// Null: the program has the real file system.
    public final @Nullable RootFs image;

    public final MountTable mountTable;

    private final Path machine;

    /// That of the image, with an empty target.
    private final @Nullable Mount root;

    /// A later one hides an earlier one.
    private final List<Mount> mounts = new ArrayList<>();

    /// Those whose files keep their real times.
    private final List<Mount> withRealTimes = new ArrayList<>();

    public Paths(
            Path directory,
            Path view,
            Path machine,
            List<Path> visible,
            SortedMap<Path, Path> neighbours,
            @Nullable RootFs image) {
        this.machine = machine;
        this.image = image;
        root =
                image == null
                        ? null
                        : new Mount(image.root().files(), "", image.root().isWritable());
        for (String own : image == null ? OWN : List.of("/dev/shm")) {
            mounts.add(new Mount(Path.of(own(own)), own, true));
        }
        visible.forEach(each -> withRealTimes.add(new Mount(each, each.toString(), false)));
        mounts.addAll(withRealTimes);
        neighbours.forEach((shown, real) -> mounts.add(new Mount(real, shown.toString(), false)));
        if (image != null) {
            for (String setting : SETTINGS) {
                Path file = machine.resolve(Path.of(setting).getFileName());
                if (Linux.exists(file.toString())) {
                    mounts.add(
                            new Mount(
                                    file,
                                    setting,
                                    image.root().isWritable() && !isKernels(setting)));
                }
            }
            mounts.addAll(image.mounts());
            withRealTimes.add(root);
            image.mounts().stream()
                    .filter(each -> image.overlays().isOfImage(each.source()))
                    .forEach(withRealTimes::add);
        }
        mounts.add(new Mount(directory, view.toString(), true));
        mountTable =
                new MountTable(
                        root != null && root.isWritable(),
                        mounts.stream().filter(this::isListed).toList());
    }

    /// Without an image, what is mounted read-only depends on where the host keeps programs, and must not show.
    private boolean isListed(Mount mount) {
        return !isKernels(mount.target()) && (image != null || mount.isWritable());
    }

    /// The directories that the machine shows, as the launcher takes them.
    List<String> binds() {
        List<String> binds = new ArrayList<>();
        if (image != null) {
            binds.addAll(image.overlays().launcherOptions());
            binds.addAll(
                    List.of(
                            image.root().isWritable() ? "-W" : "-R",
                            image.root().files().toString()));
            RootFs.DEVICES.forEach(device -> binds.addAll(List.of("-r", device, device)));
        }
        for (String each : SETTINGS) {
            String file = machine.resolve(Path.of(each).getFileName()).toString();
            if (image == null && Linux.exists(file) && Linux.exists(each)) {
                binds.addAll(List.of("-r", file, each));
            }
        }
        if (Linux.exists("/sys")) {
            binds.addAll(List.of("-r", machine.resolve(SYS).toString(), "/sys"));
        }
        for (Mount each : mounts) {
            binds.addAll(
                    List.of(
                            each.isWritable() ? "-b" : "-r",
                            each.source().toString(),
                            each.target()));
        }
        return binds;
    }

    private String own(String path) {
        return machine.resolve(path.equals("/dev/shm") ? "shm" : "tmp").toString();
    }

    /// Where the supervisor finds the directory that a real machine has in its memory.
    Path inMemory() {
        return Path.of(own("/dev/shm"));
    }

    /// Whether a file is one of the image, or a setting such as `/etc/hosts`: a write to those is durable at once.
    boolean isDurable(Path file) {
        return image != null
                && (image.root().isDurable(file)
                        || (machine.equals(file.getParent())
                                && SETTINGS.contains("/etc/" + file.getFileName())));
    }

    public boolean isInImageOrVolume(String path) {
        return image != null && mountOf(path) != null;
    }

    /// Whether something is mounted at a path or below it.
    public boolean hasMountPoint(String path) {
        return mounts.stream().anyMatch(each -> isBelow(each.target(), path));
    }

    /// A path as the supervisor finds it.
    public String real(String path) {
        Mount mount = mountOf(path);
        if (mount == null) {
            return image == null ? path : image.root().files() + path;
        }
        return mount.source() + path.substring(mount.target().length());
    }

    /// The directory that a path is in, among those in which the program may write; null if it is in none.
    public @Nullable String mount(String path) {
        Mount mount = mountOf(path);
        return mount != null && mount.isWritable() ? mount.target() : null;
    }

    private @Nullable Mount mountOf(String path) {
        for (Mount each : mounts.reversed()) {
            if (isBelow(path, each.target())) {
                return each;
            }
        }
        return root != null && path.startsWith("/") && !NOT_OF_IMAGE.matcher(path).matches()
                ? root
                : null;
    }

    public static boolean isBelow(String path, String directory) {
        return path.startsWith(directory)
                && (path.length() == directory.length() || path.charAt(directory.length()) == '/');
    }

    /// Where a file is that the program may change, so that the machine's disk must hear of it; null for any other path.
    ///
    /// @param path without links and dots, as the kernel tells it, or [#resolved]
    /// @throws InvalidPathException if this JVM cannot name the file
    public @Nullable Path onDisk(String path) {
        if (!isOnDisk(path)) {
            return null;
        }
        if (path.indexOf(NO_CHARACTER) >= 0) {
            throw new InvalidPathException(path, "it is no UTF-8");
        }
        return Path.of(real(path));
    }

    public boolean isOnDisk(String path) {
        return mount(path) != null && !path.endsWith(" (deleted)");
    }

    /// Whether a power failure can undo a write to a file.
    boolean isAtRisk(String path) {
        try {
            Path file = onDisk(path);
            return file != null && !isDurable(file);
        } catch (InvalidPathException e) {
            return false; // The program cannot have opened it for writing.
        }
    }

    /// Whether a file belongs to the simulation, so that its real times mean nothing.
    public boolean isSimulated(String path) {
        Mount mount = mountOf(path);
        return !path.startsWith("/")
                || path.startsWith("/memfd:")
                || (mount != null && !withRealTimes.contains(mount))
                || SETTINGS.contains(path)
                || isKernels(path);
    }

    /// A path without links and dots; empty if its directory is missing. The supervisor must never follow a program's links by itself: they
    /// would lead it to other files, and to real ones.
    ///
    /// @param follows whether a link at its end stands for where it leads
    public static String resolved(LinuxProcess process, String path, boolean follows) {
        String next = path;
        for (int links = 0; links < MOST_LINKS && !HostFiles.isTooLong(next); links++) {
            String found = found(process, next, follows);
            if (!found.isEmpty()) {
                return found;
            }
            String name = next.replaceFirst("/+$", "");
            int slash = name.lastIndexOf('/');
            String directory = slash < 0 ? "" : found(process, name.substring(0, slash + 1), true);
            if (directory.isEmpty()) {
                return "";
            }
            String place = (directory.equals("/") ? "" : directory) + name.substring(slash);
            String target = Linux.readlink("/proc/" + process.hostPid + "/root" + place);
            if (target.isEmpty() || !follows) {
                return place;
            }
            next = target.startsWith("/") ? target : directory + "/" + target;
        }
        return "";
    }

    /// The same for a file that is there; empty otherwise.
    public static String found(LinuxProcess process, String path, boolean follows) {
        int file = find(process, path, follows);
        if (file < 0) {
            return "";
        }
        String found = Linux.readlink("/proc/self/fd/" + file);
        Linux.close(file);
        return found;
    }

    /// What a call means by a descriptor of a directory and a name.
    ///
    /// @param at the descriptor, or `AT_FDCWD`
    public static String absolute(LinuxProcess process, long at, String name) {
        if (name.startsWith("/")) {
            return name;
        }
        String from =
                "/proc/" + process.hostPid + ((int) at == AT_FDCWD ? "/cwd" : "/fd/" + (int) at);
        String directory = Linux.readlink(from);
        return name.isEmpty()
                ? directory
                : directory.equals("/") ? "/" + name : directory + "/" + name;
    }

    /// The same for the address of a name.
    public static String argument(LinuxThread thread, int dirfd, long pathname) {
        return absolute(thread.process, dirfd, thread.memory().text(pathname));
    }

    /// Opens what a program means by a path, without reading it. Links lead where they lead in the program's machine.
    ///
    /// @return a descriptor, or an error
    public static int find(LinuxProcess process, String path, boolean follows) {
        if (HostFiles.isTooLong(path)) {
            return -ENAMETOOLONG.number;
        }
        String ofProcess = inProc(process, path, follows);
        if (ofProcess != null) {
            return Linux.open(ofProcess, O_PATH | (follows ? 0 : O_NOFOLLOW));
        }
        int root = Linux.open("/proc/" + process.hostPid + "/root", O_PATH);
        if (root < 0) {
            return root;
        }
        HOW.putLong(OpenHow.FLAGS, O_PATH | O_CLOEXEC | (follows ? 0 : O_NOFOLLOW))
                .putLong(OpenHow.RESOLVE, RESOLVE_IN_ROOT);
        int found = findBelow(root, path);
        Linux.close(root);
        return found;
    }

    /// Linux gives up at `..` if anything on the real machine was renamed or mounted meanwhile.
    private static int findBelow(int root, String path) {
        for (Waiting waiting = new Waiting(); ; ) {
            long found =
                    Linux.call(
                            SystemCall.OPENAT2, root, Linux.path(path), HOW.address, OpenHow.SIZE);
            if (!EAGAIN.is(found)) {
                return (int) found;
            }
            waiting.pause(Linux.getpid(), "find " + path);
        }
    }

    /// Whether the kernel makes up the file at a path.
    public static boolean isKernels(String path) {
        return isBelow(path, "/proc")
                || isBelow(path, "/sys")
                || (isBelow(path, "/dev") && !isBelow(path, "/dev/shm"));
    }

    /// Where the supervisor finds a path that means another file for each process, or leads through a link of one; null for other paths.
    public static @Nullable String inProc(LinuxProcess reader, String path, boolean follows) {
        if (!isKernels(path)) {
            return null;
        }
        String name = follows ? LINKS.getOrDefault(path, path) : path;
        name = name.replaceFirst("^/proc/net/", "/proc/self/net/");
        name = name.replaceFirst("^/dev/fd/", "/proc/self/fd/");
        name = name.replaceFirst("^/proc/(thread-)?self/", "/proc/" + reader.pid + "/");
        return name.matches("/proc/\\d+/.*") ? "/proc/" + reader.hostPid + "/root" + name : null;
    }
}
