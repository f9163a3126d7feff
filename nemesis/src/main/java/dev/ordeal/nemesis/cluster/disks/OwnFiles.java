package dev.ordeal.nemesis.cluster.disks;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.ordeal.nemesis.cluster.NodeDisks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tells which files in a node's data directory belong to the run alone, so that a fault may damage them. A node can
/// reach the user's files from there through a symbolic link, a hard link or a mount.
public final class OwnFiles {
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private final Path node;
    private final Path data;
    private final List<Path> mounts;

    /// How many names each file has in the data directory, by its device and inode.
    private final Map<Object, Integer> names = new HashMap<>();

    public OwnFiles(Path nodeDirectory) throws IOException {
        this(
                nodeDirectory,
                Files.exists(MOUNTS)
                        ? new String(Files.readAllBytes(MOUNTS), StandardCharsets.UTF_8)
                        : "");
    }

    /// @param mountInfo see proc_pid_mountinfo(5)
    OwnFiles(Path nodeDirectory, String mountInfo) throws IOException {
        node = nodeDirectory.toRealPath();
        data = node.resolve("data").toRealPath();
        Path onDisk = node.resolve(NodeDisks.FOLDER);
        boolean isOnOwnDisk = Files.exists(onDisk) && Files.isSameFile(data, onDisk);
        mounts =
                mountInfo
                        .lines()
                        .map(OwnFiles::mountPoint)
                        .filter(point -> point.startsWith(node + "/"))
                        .map(Path::of)
                        .filter(point -> !(isOnOwnDisk && point.equals(data)))
                        .toList();
        if (!data.startsWith(node)) {
            return;
        }
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(this::isInside).toList()) {
                names.merge(Files.getAttribute(file, "fileKey", NOFOLLOW_LINKS), 1, Integer::sum);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String mountPoint(String line) {
        return OCTAL_ESCAPE
                .matcher(line.split(" ", -1)[4])
                .replaceAll(escape ->
                        Matcher.quoteReplacement(
                                Character.toString(Integer.parseInt(escape.group(1), 8))));
    }

    private boolean isInside(Path real) {
        return real.startsWith(node) && mounts.stream().noneMatch(real::startsWith);
    }

    /// Whether a write to this path changes only the run's data. The file need not exist.
    public boolean contains(Path file) throws IOException {
        if (Files.notExists(file, NOFOLLOW_LINKS)) {
            return isInside(file.resolveSibling(".").toRealPath());
        }
        return Files.isRegularFile(file, NOFOLLOW_LINKS)
                && isInside(file.toRealPath())
                && Files.getAttribute(file, "unix:nlink")
                        .equals(names.get(Files.getAttribute(file, "fileKey")));
    }

    /// Deletes everything in the data directory, and returns the number of files. Of a link, only the link is deleted. A mount stays
    /// as it is, with the directories that lead to it.
    ///
    /// @throws IOException if the data directory itself leads out of the run
    public int deleteData() throws IOException {
        if (!isInside(data) || data.equals(node)) {
            throw new IOException(
                    "its data directory leads to %s, outside of the run, so Ordeal does not wipe it"
                            .formatted(data));
        }
        return deleteEntries(data);
    }

    private int deleteEntries(Path directory) throws IOException {
        List<Path> entries;
        try (Stream<Path> listed = Files.list(directory)) {
            entries = listed.filter(this::isInside).toList();
        }
        int files = 0;
        for (Path entry : entries) {
            files += Files.isDirectory(entry, NOFOLLOW_LINKS) ? deleteEntries(entry) : 1;
            if (mounts.stream().noneMatch(mount -> mount.startsWith(entry))) {
                Files.delete(entry);
            }
        }
        return files;
    }
}
