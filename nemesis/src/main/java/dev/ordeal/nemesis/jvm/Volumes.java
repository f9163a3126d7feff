package dev.ordeal.nemesis.jvm;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.nemesis.cluster.ResultsDirectories;
import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Puts the volumes of a node's [Container] on its disk. They are copies, so that a run changes neither the image nor the user's files.
/// To be used outside of the simulation, where files are real.
final class Volumes {
    /// A part of a program that has more is not copied for each node and run.
    private static final int MOST_FILES = 200;

    private static final long MOST_BYTES = 8L << 20;

    /// A volume there is the usual way to keep the libraries of an image below a directory of the user. They are no data.
    private static final Pattern LIBRARIES = Pattern.compile(".*/(node_modules|\\.?venv|vendor)");

    private final Container container;
    private final Path beside;
    private final SortedMap<String, Mount> mounts = new TreeMap<>();
    private int starts;

    /// @param data for the volumes that belong to the record
    /// @param beside what the machine has beside that
    Volumes(Container container, Path data, Path beside) throws IOException {
        this.container = container;
        this.beside = beside;
        Path tmp = Files.createDirectories(beside).resolve("tmp");
        copy(container.root().resolve("tmp"), tmp, "/tmp", Kind.PROGRAM);
        Files.setAttribute(tmp, "unix:mode", 01777);
        for (Volume volume : container.volumes()) {
            if (volume.kind() != Kind.TMPFS) {
                add(volume, volume.kind() == Kind.DATA ? data : beside.resolve("volumes"));
            }
        }
    }

    /// Before each start of the node.
    Volumes emptyTmpfs() throws IOException {
        Path directory = beside.resolve("tmpfs-" + ++starts);
        for (Volume volume : container.volumes()) {
            if (volume.kind() == Kind.TMPFS) {
                add(volume, directory);
            }
        }
        return this;
    }

    String workingDirectory() {
        return container.workingDirectory();
    }

    /// The user's file of which the node has a copy at a path; empty if what is there comes from the image.
    Optional<String> usersFile(String path) {
        return container.volumes().reversed().stream()
                .filter(volume -> (path + "/").startsWith(volume.target() + "/"))
                .findFirst()
                .filter(volume -> !volume.source().startsWith(container.root()))
                .map(volume -> volume.source() + path.substring(volume.target().length()));
    }

    RootFs rootFs() throws IOException {
        makeMountPoints();
        Map<String, RootFs.Owner> owners = new HashMap<>();
        container
                .owners()
                .forEach((path, owner) ->
                        owners.put(path, new RootFs.Owner(owner.uid(), owner.gid())));
        Credentials user =
                Credentials.of(container.user().uid(), container.user().gid(), container.groups());
        return new RootFs(container.root(), List.copyOf(mounts.values()), owners, user);
    }

    private void add(Volume volume, Path directory) throws IOException {
        if (volume.kind() == Kind.DATA
                && LIBRARIES.matcher(volume.target()).matches()
                && Files.exists(volume.source())
                && isLarge(volume.source())) {
            mounts.put(volume.target(), new Mount(volume.source(), volume.target(), false));
            return;
        }
        Path copy =
                Files.createDirectories(directory)
                        .resolve(volume.target().substring(1).replace("_", "__").replace('/', '_'));
        boolean isEmpty = volume.kind() == Kind.TMPFS || !Files.exists(volume.source());
        mounts.put(
                volume.target(), new Mount(copy, volume.target(), volume.kind() != Kind.READ_ONLY));
        if (isEmpty) {
            Files.setAttribute(
                    Files.createDirectory(copy),
                    "unix:mode",
                    volume.kind() == Kind.TMPFS ? 01777 : 0755);
        } else {
            copy(volume.source().toRealPath(), copy, volume.target(), volume.kind());
        }
    }

    private void copy(Path from, Path to, String target, Kind kind) throws IOException {
        if (Files.isSymbolicLink(from)) {
            Files.createSymbolicLink(to, Files.readSymbolicLink(from));
        } else if (Files.isRegularFile(from)) {
            Files.setAttribute(Files.copy(from, to), "unix:mode", mode(from) | 0600);
        } else if (Files.isDirectory(from)) {
            Files.setAttribute(Files.createDirectories(to), "unix:mode", mode(from) | 0700);
            for (Path entry : entries(from)) {
                Path name = entry.getFileName();
                copyPart(entry, to.resolve(name), target + "/" + name, kind);
            }
        }
    }

    private void copyPart(Path from, Path to, String target, Kind kind) throws IOException {
        if (from.endsWith(".git")
                || ResultsDirectories.isOne(from)
                || targets().anyMatch(target::equals)) {
            return;
        }
        boolean isOnTheWay =
                Stream.concat(targets(), Stream.of(container.workingDirectory()))
                        .anyMatch(other -> (other + "/").startsWith(target + "/"));
        if (kind != Kind.DATA
                && !isOnTheWay
                && !Files.isSymbolicLink(from)
                && (!Files.isReadable(from) || isLarge(from))) {
            mounts.put(target, new Mount(from, target, false));
        } else {
            copy(from, to, target, kind);
        }
    }

    private Stream<String> targets() {
        return container.volumes().stream().map(Volume::target);
    }

    /// The image has them already, but not the copies that hide parts of it.
    private void makeMountPoints() throws IOException {
        for (Mount mount : mounts.values()) {
            make(Path.of(mount.target()), Files.isDirectory(mount.source()));
        }
        make(Path.of(container.workingDirectory()), true);
    }

    private void make(Path target, boolean isDirectory) throws IOException {
        for (Path above = target.getParent(); above != null; above = above.getParent()) {
            Mount mount = mounts.get(above.toString());
            if (mount != null && mount.source().startsWith(container.root())) {
                return;
            }
            if (mount != null || above.equals(Path.of("/tmp"))) {
                makeBelow(
                        mount == null ? beside.resolve("tmp") : mount.source(),
                        above.relativize(target),
                        isDirectory);
                return;
            }
        }
    }

    /// A link is not followed: here it would lead to the real machine.
    private static void makeBelow(Path copy, Path names, boolean isDirectory) throws IOException {
        Path path = copy;
        for (Path name : names) {
            path = path.resolve(name);
            if (Files.isSymbolicLink(path)) {
                return;
            }
            if (!Files.exists(path)) {
                boolean isFile = !isDirectory && path.equals(copy.resolve(names));
                Files.setAttribute(
                        isFile ? Files.createFile(path) : Files.createDirectory(path),
                        "unix:mode",
                        0755);
            }
        }
    }

    private static boolean isLarge(Path part) throws IOException {
        try (Stream<Path> walk = Files.walk(part)) {
            List<Path> files = walk.limit(MOST_FILES + 1).toList();
            return files.size() > MOST_FILES
                    || files.stream()
                                    .filter(file -> Files.isRegularFile(file, NOFOLLOW_LINKS))
                                    .mapToLong(file -> file.toFile().length())
                                    .sum()
                            > MOST_BYTES;
        } catch (UncheckedIOException unreadable) {
            return true; // Such as the data that a real container has left.
        }
    }

    private static int mode(Path file) throws IOException {
        return (int) Files.getAttribute(file, "unix:mode") & 01777;
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
