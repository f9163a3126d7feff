package dev.ordeal.nemesis.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.nemesis.cluster.ResultsDirectories;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/// Packs files for a container, and unpacks those that come from one.
final class TarFiles {
    private static final int MAX_BYTES = 512 << 20;

    private TarFiles() {}

    /// An archive of these paths below `root` with all that they contain, except Git's files and Ordeal's results.
    static byte[] pack(Path root, Collection<String> paths) throws IOException {
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive, UTF_8.name())) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            for (String path : paths) {
                add(tar, root, root.resolve(path));
            }
        }
        return archive.toByteArray();
    }

    private static void add(TarArchiveOutputStream tar, Path root, Path file) throws IOException {
        String name = root.relativize(file).toString();
        if (name.isEmpty()) {
            addContents(tar, root, file);
        } else if (Files.isSymbolicLink(file)) {
            TarArchiveEntry link = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
            link.setLinkName(Files.readSymbolicLink(file).toString());
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
        } else if (Files.isDirectory(file)) {
            tar.putArchiveEntry(entry(name + "/", file));
            tar.closeArchiveEntry();
            addContents(tar, root, file);
        } else if (Files.isRegularFile(file)) {
            if (tar.getBytesWritten() + Files.size(file) > MAX_BYTES) {
                throw new IOException(
                        "it has more than %s MiB: share it with the engine, or move what the nodes do not need"
                                .formatted(MAX_BYTES >> 20));
            }
            byte[] content = Files.readAllBytes(file);
            TarArchiveEntry entry = entry(name, file);
            entry.setSize(content.length);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
    }

    private static void addContents(TarArchiveOutputStream tar, Path root, Path directory)
            throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (!file.endsWith(".git")
                        && !ResultsDirectories.isOne(file)
                        && (Files.isSymbolicLink(file) || Files.isReadable(file))) {
                    add(tar, root, file);
                }
            }
        }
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
