package dev.ordeal.nemesis.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ResultsDirectories;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/// Packs files for a container or a host, and unpacks those that come from one. An instance writes one archive.
final class TarFiles implements Closeable {
    private static final int MAX_BYTES_IN_MEMORY = 512 << 20;
    private static final int CHUNK_BYTES = 64 << 10;

    private final TarArchiveOutputStream tar;
    private final long maxBytes;

    /// Closing the archive also closes the stream.
    TarFiles(OutputStream archive, long maxBytes) {
        this.maxBytes = maxBytes;
        tar = new TarArchiveOutputStream(archive, UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    }

    /// An archive of these paths below `root` with all that they contain, except Git's files and Ordeal's results.
    static byte[] pack(Path root, Collection<String> paths) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarFiles tar = new TarFiles(archive, MAX_BYTES_IN_MEMORY)) {
            for (String path : paths) {
                tar.add(Path.of(path), root.resolve(path), file -> false, Files::isSymbolicLink);
            }
        }
        return archive.toByteArray();
    }

    /// Adds a file, or a directory with its contents except Git's files and Ordeal's results.
    ///
    /// @param name in the archive; empty for a directory whose contents are at the top of the archive
    /// @param isLeftOut selects further contents to leave out
    /// @param isKeptAsLink selects the symbolic links to store as links. For other links, the archive gets what they lead to
    void add(Path name, Path file, Predicate<Path> isLeftOut, Predicate<Path> isKeptAsLink)
            throws IOException {
        boolean isTop = name.toString().isEmpty();
        if (!isTop && isKeptAsLink.test(file)) {
            TarArchiveEntry link = new TarArchiveEntry(name.toString(), TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(file).toString());
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
        } else if (Files.isDirectory(file)) {
            if (!isTop) {
                tar.putArchiveEntry(entry(name + "/", file));
                tar.closeArchiveEntry();
            }
            for (Path child : listContents(file)) {
                if (!isLeftOut.test(child)) {
                    add(name.resolve(child.getFileName()), child, isLeftOut, isKeptAsLink);
                }
            }
        } else if (Files.isRegularFile(file)) {
            addContent(name, file);
        }
    }

    private static List<Path> listContents(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> !file.endsWith(".git") && !ResultsDirectories.isOne(file))
                    .filter(file -> Files.isSymbolicLink(file) || Files.isReadable(file))
                    .toList();
        }
    }

    /// Of a file that grows meanwhile, such as the log of a build, the archive gets the beginning.
    private void addContent(Path name, Path file) throws IOException {
        TarArchiveEntry entry = entry(name.toString(), file);
        entry.setSize(Files.size(file));
        if (tar.getBytesWritten() + entry.getSize() > maxBytes) {
            throw new IOException(
                    "with %s there are more than %s MiB: move what the nodes do not need"
                            .formatted(file, maxBytes >> 20));
        }
        tar.putArchiveEntry(entry);
        try (InputStream content = new FileInputStream(file.toFile())) {
            for (long left = entry.getSize(); left > 0; left -= CHUNK_BYTES) {
                tar.write(content.readNBytes((int) Math.min(left, CHUNK_BYTES)));
            }
        }
        tar.closeArchiveEntry();
    }

    @Override
    public void close() throws IOException {
        tar.close();
    }

    /// It belongs to root, because a rootless engine cannot give a file to our user's number.
    private static TarArchiveEntry entry(String name, Path file) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setMode((int) Files.getAttribute(file, "unix:mode") & 0777);
        entry.setModTime(Files.getLastModifiedTime(file));
        return entry;
    }

    /// Writes the directories and regular files of an archive. Links are left out, since they could lead to the user's files.
    static void unpack(InputStream archive, Path directory) throws IOException {
        Path root = directory.toAbsolutePath().normalize();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(archive, UTF_8.name())) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                Path file = root.resolve("./" + entry.getName()).normalize();
                if (!file.startsWith(root)) {
                    continue;
                }
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else if (entry.getLinkFlag() == TarConstants.LF_NORMAL) {
                    Files.createDirectories(file.getParent());
                    replace(file, tar);
                }
            }
        }
    }

    /// A transfer that breaks off leaves the earlier copy of the file, which may be a log that the judge reads.
    private static void replace(Path file, InputStream content) throws IOException {
        Path partial = file.resolveSibling(".partial-" + UUID.randomUUID());
        try {
            Files.copy(content, partial);
            Files.move(partial, file, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
