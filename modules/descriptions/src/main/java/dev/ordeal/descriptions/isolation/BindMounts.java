package dev.ordeal.descriptions.isolation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.ordeal.descriptions.compose.ProjectFiles;
import dev.ordeal.nemesis.cluster.ResultsDirectories;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Replaces the bind mounts through which a service could change the user's files by copies.
///
/// A directory is copied into a volume, because only the engine can read and delete what containers have written as other users. Mounts
/// that overlap share one copy, so that services still see each other's files.
final class BindMounts {
    static final long MAX_BYTES = 1L << 30;
    private static final int MAX_FILES = 500_000;

    private static final Pattern HARMLESS_DEVICE = Pattern.compile("/dev/(null|zero|u?random)");

    /// A socket can be used through a read-only mount.
    private static final Pattern WITH_SOCKETS =
            Pattern.compile("/|/var|(/var)?/run(/.*)?|/dev(?!/shm)(/.*)?");

    private static final Pattern OF_KERNEL = Pattern.compile("/(proc|sys|var/lib/docker)(/.*)?");

    /// The entry with this index in the `volumes` of a service.
    private record Bind(String service, ArrayNode entries, int index, Mount mount, Path source) {
        boolean overlaps(Bind other) {
            return source.startsWith(other.source) || other.source.startsWith(source);
        }

        /// Docker creates a missing source.
        boolean changesSource() {
            return !mount.isReadOnly() || mount.relabels() || !Files.exists(source);
        }

        boolean isFile() {
            return Files.isRegularFile(source);
        }

        ObjectNode replace(String type, String otherSource) {
            ObjectNode entry =
                    entries.objectNode()
                            .put("type", type)
                            .put("source", otherSource)
                            .put("target", mount.target())
                            .put("read_only", mount.isReadOnly());
            entries.set(index, entry);
            return entry;
        }
    }

    private final ProjectModel project;
    private final SharedResources shared;
    private final List<Bind> files;
    private final List<Bind> directories;

    /// The outermost of those directories, each with the results of Ordeal that are in it.
    private final Map<Path, List<Path>> roots = new LinkedHashMap<>();

    /// Decides what to copy, and refuses what cannot be copied. It changes no file.
    ///
    /// @param directory of the project
    BindMounts(ProjectModel project, Path directory, SharedResources shared) throws IOException {
        this.project = project;
        this.shared = shared;
        List<Bind> binds = binds(directory).stream().filter(this::canBeCopied).toList();
        files =
                binds.stream()
                        .filter(bind ->
                                bind.isFile()
                                        && isChangedBy(
                                                binds, other -> other.source.equals(bind.source)))
                        .toList();
        directories =
                binds.stream()
                        .filter(bind ->
                                !bind.isFile()
                                        && isChangedBy(
                                                binds,
                                                other -> !other.isFile() && other.overlaps(bind)))
                        .toList();
        for (Bind bind : Stream.concat(files.stream(), directories.stream()).toList()) {
            if (bind.isFile()) {
                var _ = measure(bind);
            } else if (rootOf(bind).equals(bind.source) && !roots.containsKey(bind.source)) {
                roots.put(bind.source, measure(bind));
            }
        }
    }

    private static boolean isChangedBy(List<Bind> binds, Predicate<Bind> sharesFiles) {
        return binds.stream().filter(sharesFiles).anyMatch(Bind::changesSource);
    }

    private List<Bind> binds(Path directory) {
        List<Bind> binds = new ArrayList<>();
        Map<String, String> devices = takeBindVolumes();
        project.services()
                .forEach((name, service) -> {
                    if (service.path("volumes") instanceof ArrayNode entries) {
                        for (int i = 0; i < entries.size(); i++) {
                            Mount mount = Mount.of(entries.get(i));
                            String source =
                                    mount.isBind() ? mount.source() : devices.get(mount.source());
                            if (source != null) {
                                Bind bind =
                                        new Bind(
                                                name,
                                                entries,
                                                i,
                                                mount,
                                                ProjectFiles.withoutLinks(
                                                        directory.resolve(
                                                                ProjectModel.unescaped(source))));
                                if (!mount.isBind()) {
                                    var _ = bind.replace("bind", source);
                                }
                                binds.add(bind);
                            }
                        }
                    }
                });
        return binds;
    }

    /// Removes the volumes that are bind mounts under a name, and returns their paths.
    private Map<String, String> takeBindVolumes() {
        Map<String, String> devices = new HashMap<>();
        project.resources("volumes")
                .forEach((name, volume) -> {
                    JsonNode options = volume.path("driver_opts");
                    if (options.path("o").asText().matches("(.*,)?r?bind(,.*)?")
                            && options.has("device")) {
                        devices.put(name, options.path("device").asText());
                    }
                });
        project.root().withObjectProperty("volumes").remove(devices.keySet());
        return devices;
    }

    private boolean canBeCopied(Bind bind) {
        String path = bind.source.toString();
        if (shared.allows(bind.source) || HARMLESS_DEVICE.matcher(path).matches()) {
            return false;
        }
        boolean isSpecial =
                Files.exists(bind.source)
                        ? !bind.isFile() && !Files.isDirectory(bind.source)
                        : path.endsWith(".sock");
        boolean isOfKernel = OF_KERNEL.matcher(path).matches();
        boolean hasSockets =
                !bind.isFile()
                        && WITH_SOCKETS.matcher(path).matches()
                        && !path.matches("/run/(media|mnt|desktop)/.+");
        if (isSpecial || hasSockets || (isOfKernel && !bind.mount.isReadOnly())) {
            shared.refuse(
                    path,
                    "%s mounts %s, which leads to sockets or devices of this machine"
                            .formatted(bind.service, path));
            return false;
        }
        return !isOfKernel;
    }

    private Path rootOf(Bind bind) {
        return directories.stream()
                .map(Bind::source)
                .filter(bind.source::startsWith)
                .min(Comparator.comparingInt(Path::getNameCount))
                .orElseThrow();
    }

    /// Refuses a source that is too large, and returns the results directories in it. What the user cannot read is measured while it is copied.
    private List<Path> measure(Bind bind) throws IOException {
        List<Path> results = new ArrayList<>();
        Files.walkFileTree(
                bind.source,
                new SimpleFileVisitor<>() {
                    private long bytes;
                    private int count;

                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        if (ResultsDirectories.isOne(directory) && !directory.equals(bind.source)) {
                            results.add(directory);
                            return FileVisitResult.SKIP_SUBTREE;
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        bytes += attributes.size();
                        if (bytes > MAX_BYTES || ++count > MAX_FILES) {
                            shared.refuse(bind.source.toString(), tooLarge(bind.source));
                            return FileVisitResult.TERMINATE;
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path unreadable, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return results;
    }

    static String tooLarge(Path source) {
        return "the mount %s is too large to be copied: the limit is 1 GiB and 500,000 files"
                .formatted(source);
    }

    /// The user's files and directories that the run gets a copy of.
    List<Path> copied() {
        return Stream.concat(roots.keySet().stream(), files.stream().map(Bind::source))
                .distinct()
                .toList();
    }

    /// Makes the copies, and mounts them in place of the originals.
    ///
    /// @param labels for the volumes that Compose creates
    void copy(EngineCopier copier, Map<String, String> labels) throws IOException {
        Map<Path, Path> fileCopies = new HashMap<>();
        for (Bind bind : files) {
            if (!fileCopies.containsKey(bind.source)) {
                fileCopies.put(bind.source, copier.copyOf(bind.source));
            }
            bind.entries.set(
                    bind.index,
                    "%s:%s:%s,z"
                            .formatted(
                                    ProjectModel.escaped(
                                            String.valueOf(fileCopies.get(bind.source))),
                                    bind.mount.target(),
                                    bind.mount.isReadOnly() ? "ro" : "rw"));
        }
        for (Map.Entry<Path, List<Path>> root : roots.entrySet()) {
            List<Bind> binds =
                    directories.stream()
                            .filter(bind -> bind.source.startsWith(root.getKey()))
                            .toList();
            List<Path> sources = binds.stream().map(Bind::source).distinct().toList();
            String volume = copier.toVolume(root.getKey(), root.getValue(), sources);
            for (Bind bind : binds) {
                String name = volume + "-" + sources.indexOf(bind.source);
                ObjectNode definition =
                        project.root().withObjectProperty("volumes").putObject(name);
                if (bind.source.equals(root.getKey())) {
                    definition.put("external", true).put("name", volume);
                } else {
                    Path inCopy =
                            copier.mountPoint(volume)
                                    .resolve(root.getKey().relativize(bind.source));
                    definition
                            .putObject("driver_opts")
                            .put("type", "none")
                            .put("o", "bind")
                            .put("device", ProjectModel.escaped(inCopy.toString()));
                    labels.forEach(definition.putObject("labels")::put);
                }
                bind.replace("volume", name).putObject("volume").put("nocopy", true);
            }
        }
    }
}
