package dev.ordeal.nemesis.virtual;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.ResultsDirectories;
import dev.ordeal.nemesis.system.Container.Kind;
import dev.ordeal.nemesis.system.Container.Volume;
import dev.ordeal.virtual.kernel.host.FileTrees;
import dev.ordeal.virtual.kernel.host.Overlays;
import dev.ordeal.virtual.kernel.process.RootFs.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Keeps the files of a run's volumes, once for all containers that share them. Data is a plain directory in the record. The user's
/// directories are overlays, so that a run never changes them. To be used outside of the simulation, where files are real.
final class VolumeStore {
    /// A volume there is the usual way to keep the libraries of an image below a directory of the user. They are no data.
    private static final Pattern LIBRARIES = Pattern.compile(".*/(node_modules|\\.?venv|vendor)");

    /// A volume as one container has it.
    ///
    /// @param name equal for the same files
    private record Use(Volumes by, Volume volume, Path name) {
        boolean hasContent() {
            String[] entries = volume.source().toFile().list();
            return entries == null ? !Files.notExists(volume.source()) : entries.length > 0;
        }

        boolean isOfImage() {
            return volume.source().startsWith(by.container.root());
        }
    }

    private final Overlays overlays;
    private final List<Use> uses = new ArrayList<>();

    /// Where the files are, by the name of a volume. A part of another volume has an entry only if it is kept apart.
    private final SortedMap<Path, Path> places = new TreeMap<>();

    private final SortedSet<Path> unreadable = new TreeSet<>();

    VolumeStore(Overlays overlays) {
        this.overlays = overlays;
    }

    /// Gives containers their mounts.
    ///
    /// @param containers in the order in which Compose creates them: a volume gets its first files from the first image that has some
    void mountIn(List<Volumes> containers) throws IOException {
        List<Use> added = new ArrayList<>();
        for (Volumes files : containers) {
            for (Volume volume : files.storedVolumes()) {
                String name =
                        volume.sharedAs().isEmpty()
                                ? files.machine + ":" + Volumes.fileName(volume)
                                : volume.sharedAs();
                added.add(new Use(files, volume, Path.of(name)));
            }
        }
        uses.addAll(added);
        for (Use use : added.stream().sorted(Comparator.comparing(Use::name)).toList()) {
            if (!places.containsKey(use.name) && needsOwnPlace(use)) {
                places.put(use.name, store(use.name));
            }
        }
        added.forEach(this::mount);
    }

    /// A data directory in the user's project belongs to the record, even if another service mounts the whole project.
    private boolean needsOwnPlace(Use use) {
        Optional<Path> inOuter = placeOf(use.name);
        return inOuter.isEmpty()
                || (use.name.isAbsolute() && use.volume.kind() == Kind.DATA)
                || (use.hasContent() && !Files.exists(inOuter.get(), NOFOLLOW_LINKS));
    }

    private Optional<Path> outerOf(Path name) {
        return places.keySet().stream().filter(name::startsWith).max(Comparator.naturalOrder());
    }

    private Optional<Path> placeOf(Path name) {
        return outerOf(name)
                .flatMap(outer ->
                        Optional.ofNullable(places.get(outer))
                                .map(place -> place.resolve(outer.relativize(name))));
    }

    private void mount(Use use) {
        Path target = Path.of(use.volume.target());
        boolean isWritable = use.volume.kind() != Kind.READ_ONLY;
        Path outer = outerOf(use.name).flatMap(this::placeOf).orElseThrow();
        use.by.mount(
                new Mount(placeOf(use.name).orElseThrow(), target.toString(), isWritable), outer);
        places.forEach((name, place) -> {
            if (name.startsWith(use.name) && !name.equals(use.name)) {
                String below = target.resolve(use.name.relativize(name)).toString();
                if (use.by.volumeAt(below).equals(Optional.of(use.volume))) {
                    use.by.mount(new Mount(place, below, isWritable), place);
                }
            }
        });
    }

    private Path store(Path name) throws IOException {
        List<Use> users = uses.stream().filter(use -> use.name.equals(name)).toList();
        Use first = users.stream().filter(Use::hasContent).findFirst().orElse(users.getFirst());
        boolean isData = users.stream().anyMatch(use -> use.volume.kind() == Kind.DATA);
        Path source = first.volume.source();
        if (first.hasContent() && !isReadable(source)) {
            throw new ClusterException(
                    "%s mounts %s, which you cannot read. If a container has left it, move it away to start with an empty one, or make it yours with  sudo chown -R $USER"
                            .formatted(first.by.machine, source));
        }
        if (first.hasContent()
                && Files.isDirectory(source)
                && (!isData || LIBRARIES.matcher(first.volume.target()).matches())) {
            return first.isOfImage()
                    ? first.by.inRoot(source)
                    : overlays.ofDirectory(
                            source, new Overlays.Options(this::isHidden, isWritten(name)));
        }
        Use owner =
                users.stream()
                        .filter(use -> use.by.data != null)
                        .min(Comparator.comparing(use -> use.volume.kind() != Kind.DATA))
                        .orElse(first);
        Path copy = owner.by.placeFor(owner.volume, isData);
        if (Files.exists(source)) {
            FileTrees.copy(source.toRealPath(), copy, file -> !first.isOfImage() && isHidden(file));
        } else {
            Files.setAttribute(Files.createDirectory(copy), "unix:mode", 0755);
        }
        return copy;
    }

    private boolean isWritten(Path name) {
        return uses.stream()
                .anyMatch(use -> use.name.startsWith(name) && use.volume.kind() != Kind.READ_ONLY);
    }

    /// Commits and results would make each run another one.
    private boolean isHidden(Path file) {
        if (file.endsWith(".git") || ResultsDirectories.isOne(file)) {
            return true;
        }
        if (isReadable(file) || Files.isSymbolicLink(file)) {
            return false;
        }
        unreadable.add(file);
        return true;
    }

    private static boolean isReadable(Path file) {
        return Files.isReadable(file) && (!Files.isDirectory(file) || Files.isExecutable(file));
    }

    /// The user's files that the containers lack, because the user cannot read them.
    List<Path> unreadable() {
        return List.copyOf(unreadable);
    }
}
