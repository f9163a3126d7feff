package dev.ordeal.nemesis.docker;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// Tells which files of a container belong to the run alone. Both the path of a file and the target of a mount may lead
/// through symbolic links. It remembers those, so it is valid only while the container is down.
public final class ContainerMounts {
    private static final int MAX_LINKS = 40;
    private static final Path ROOT = Path.of("/");

    /// A directory or file with a source of its own.
    ///
    /// @param isOwn whether the run has created what is mounted, and can write to it
    public record Mount(Path target, boolean isOwn) {}

    private final ContainerEngine engine;
    private final String container;
    private final boolean hasOnlyOwn;
    private final List<Mount> mounts = new ArrayList<>();
    private final Map<Path, Optional<Path>> links = new HashMap<>();

    /// @param declared with one for the root directory
    ContainerMounts(ContainerEngine engine, String container, List<Mount> declared)
            throws IOException {
        this.engine = engine;
        this.container = container;
        hasOnlyOwn = declared.stream().allMatch(Mount::isOwn);
        if (!hasOnlyOwn) {
            for (Mount mount : declared) {
                mounts.add(new Mount(realPath(mount.target), mount.isOwn));
            }
        }
    }

    /// Whether a file belongs to the run alone.
    ///
    /// @param file relative to the directory, and without links
    boolean isOwn(String directory, String file) throws IOException {
        if (hasOnlyOwn) {
            return true;
        }
        Path real = realPath(Path.of(directory)).resolve(file);
        return mounts.stream()
                .filter(mount -> real.startsWith(mount.target))
                .max(
                        Comparator.comparingInt((Mount mount) -> mount.target.getNameCount())
                                .thenComparing(mount -> !mount.isOwn))
                .filter(Mount::isOwn)
                .isPresent();
    }

    private Path realPath(Path path) throws IOException {
        Deque<Path> names = new ArrayDeque<>();
        path.forEach(names::add);
        Path real = ROOT;
        for (int followed = 0; !names.isEmpty(); ) {
            Path next = real.resolve(names.removeFirst()).normalize();
            Path target = linkTarget(next).orElse(null);
            if (target == null) {
                real = next;
            } else if (++followed > MAX_LINKS) {
                throw new IOException(path + " leads through too many symbolic links");
            } else {
                for (int i = target.getNameCount() - 1; i >= 0; i--) {
                    names.addFirst(target.getName(i));
                }
                real = target.isAbsolute() ? ROOT : real;
            }
        }
        return real;
    }

    private Optional<Path> linkTarget(Path path) throws IOException {
        if (!path.equals(ROOT) && !links.containsKey(path)) {
            try (var tar = new TarArchiveInputStream(engine.copyFrom(container, path.toString()))) {
                links.put(
                        path,
                        Optional.ofNullable(tar.getNextEntry())
                                .filter(TarArchiveEntry::isSymbolicLink)
                                .map(link -> Path.of(link.getLinkName())));
            } catch (NoSuchFileException e) {
                links.put(path, Optional.empty());
            }
        }
        return links.getOrDefault(path, Optional.empty());
    }
}
