package dev.ordeal.nemesis.virtual;

import dev.ordeal.nemesis.system.Container;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.virtual.kernel.host.Overlays;
import dev.ordeal.virtual.kernel.process.Credentials;
import dev.ordeal.virtual.kernel.process.RootFs;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The files of one machine's [Container]: its own layer over the image, and its mounts. To be used outside of the simulation, where files
/// are real.
final class Volumes {
    private static final int MAX_LINKS = 40;

    final String machine;
    final Container container;

    /// For the volumes that belong to the record; null for a job, which has no directory there.
    final @Nullable Path data;

    /// What the machine has beside that.
    private final Path beside;

    private final Overlays overlays;
    private final Path root;
    private final SortedMap<String, Mount> mounts = new TreeMap<>();

    /// For the source of each mount, the volume of which it is a part.
    private final Map<Path, Path> wholes = new TreeMap<>();

    private int starts;

    Volumes(
            String machine,
            Container container,
            @Nullable Path data,
            Path beside,
            Overlays overlays)
            throws IOException {
        this.machine = machine;
        this.container = container;
        this.data = data;
        this.beside = beside;
        this.overlays = overlays;
        root = overlays.ofImage(container.root());
    }

    /// Those that a [VolumeStore] must mount.
    List<Volume> storedVolumes() {
        return container.volumes().stream()
                .filter(volume -> volume.kind() != Kind.TMPFS && !isPartOfRoot(volume))
                .toList();
    }

    /// It needs no mount to be on the disk, and so files can be renamed out of it, as in a container.
    private boolean isPartOfRoot(Volume volume) {
        return volume.kind() == Kind.PROGRAM
                && volume.source().equals(Path.of(container.root() + volume.target()));
    }

    /// A new place for the files of one of its volumes.
    Path placeFor(Volume volume, boolean isData) throws IOException {
        Path directory = isData && data != null ? data : beside.resolve("volumes");
        Path place = Files.createDirectories(directory).resolve(fileName(volume));
        // An upgrade may mount another volume at the same path.
        return Files.exists(place) ? Path.of(place + ".new") : place;
    }

    static String fileName(Volume volume) {
        return volume.target().substring(1).replace("_", "__").replace('/', '_');
    }

    /// Where the machine's layer has a file of the unpacked image.
    Path inRoot(Path ofImage) {
        return root.resolve(container.root().relativize(ofImage));
    }

    /// @param whole the mount's source, or the volume of which that is a part
    void mount(Mount mount, Path whole) {
        mounts.put(mount.target(), mount);
        wholes.put(mount.source(), whole);
    }

    /// Before each start of the node.
    Volumes emptyTmpfs() throws IOException {
        Path directory = beside.resolve("tmpfs-" + ++starts);
        for (Volume volume : container.volumes()) {
            if (volume.kind() == Kind.TMPFS) {
                Path empty = Files.createDirectories(directory.resolve(fileName(volume)));
                Files.setAttribute(empty, "unix:mode", 01777);
                mounts.put(volume.target(), new Mount(empty, volume.target(), true));
            }
        }
        return this;
    }

    String workingDirectory() {
        return container.workingDirectory();
    }

    /// The innermost volume that has a path of the container.
    Optional<Volume> volumeAt(String path) {
        return container.volumes().reversed().stream()
                .filter(volume -> (path + "/").startsWith(volume.target() + "/"))
                .findFirst();
    }

    /// The user's file that the node has at a path; empty if what is there comes from the image.
    Optional<String> usersFile(String path) {
        return volumeAt(path)
                .filter(volume -> !volume.source().startsWith(container.root()))
                .map(volume -> volume.source() + path.substring(volume.target().length()));
    }

    /// The path in the container for one of the supervisor; empty if the container does not have that file.
    Optional<Path> pathOf(Path file) {
        return Stream.concat(mounts.values().stream(), Stream.of(new Mount(root, "/", true)))
                .filter(mount -> file.startsWith(mount.source()))
                .findFirst()
                .map(mount -> Path.of(mount.target()).resolve(mount.source().relativize(file)));
    }

    /// The same for a path relative to [#data].
    Optional<String> pathOfData(String file) {
        return Optional.ofNullable(data)
                .flatMap(directory -> pathOf(directory.resolve(file)))
                .map(Path::toString);
    }

    /// The supervisor's path for one of the container, whose links are followed as in the container; empty if they lead in a circle.
    Optional<Path> resolve(String path) throws IOException {
        Deque<Path> names = new ArrayDeque<>();
        Path.of(path).forEach(names::add);
        Path resolved = Path.of("/");
        for (int links = 0; !names.isEmpty(); ) {
            Path next = resolved.resolve(names.removeFirst()).normalize();
            if (!Files.isSymbolicLink(sourceOf(next))) {
                resolved = next;
            } else if (++links > MAX_LINKS) {
                return Optional.empty();
            } else {
                Path target = Files.readSymbolicLink(sourceOf(next));
                for (int i = target.getNameCount() - 1; i >= 0; i--) {
                    names.addFirst(target.getName(i));
                }
                resolved = target.isAbsolute() ? Path.of("/") : resolved;
            }
        }
        return Optional.of(sourceOf(resolved));
    }

    /// The same without following links.
    Path sourceOf(Path path) {
        Mount innermost =
                mounts.reversed().values().stream()
                        .filter(mount -> path.startsWith(mount.target()))
                        .findFirst()
                        .orElse(new Mount(root, "/", true));
        return innermost.source().resolve(Path.of(innermost.target()).relativize(path));
    }

    /// The supervisor's paths of what both have, and one of them can write.
    List<Path> sharedWith(Volumes other) {
        List<Path> shared = new ArrayList<>();
        for (Mount own : mounts.values()) {
            for (Mount others : other.mounts.values()) {
                if (!own.isWritable() && !others.isWritable()) {
                    continue;
                }
                if (own.source().startsWith(others.source())) {
                    shared.add(own.source());
                } else if (others.source().startsWith(own.source())) {
                    shared.add(others.source());
                }
            }
        }
        return shared;
    }

    RootFs rootFs() throws IOException {
        for (Map.Entry<Path, Path> source : wholes.entrySet()) {
            requirePart(source.getKey(), source.getValue());
        }
        Map<String, RootFs.Owner> owners = new HashMap<>();
        container
                .owners()
                .forEach((path, owner) ->
                        owners.put(path, new RootFs.Owner(owner.uid(), owner.gid())));
        Credentials user =
                Credentials.of(container.user().uid(), container.user().gid(), container.groups());
        List<Path> onDisk = new ArrayList<>(List.of(root.resolve("tmp"), root.resolve("var/tmp")));
        container.volumes().stream()
                .filter(volume -> volume.source().startsWith(container.root()))
                .forEach(volume -> onDisk.add(inRoot(volume.source())));
        return new RootFs(
                overlays,
                new RootFs.Root(root, !container.isReadOnly(), onDisk),
                List.copyOf(mounts.values()),
                owners,
                user);
    }

    /// Another container may have deleted a part of a volume, or made it a link, which here would lead to the real machine.
    private void requirePart(Path part, Path whole) throws IOException {
        Path path = whole;
        for (Path name : whole.relativize(part)) {
            path = path.resolve(name);
            if (Files.isSymbolicLink(path)) {
                throw new IOException(
                        "%s cannot mount %s: a service has replaced its source by a symbolic link"
                                .formatted(machine, pathOf(part).orElseThrow()));
            }
            if (!Files.exists(path)) {
                Files.setAttribute(Files.createDirectory(path), "unix:mode", 0755);
            }
        }
    }
}
