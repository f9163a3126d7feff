package dev.ordeal.lab.cli.service;

import dev.ordeal.results.record.Folders;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The temporary folder of a shell. Its process holds a lock on it, so that the next shell can recognize and delete the folders
/// of killed ones.
final class ShellFolder implements AutoCloseable {
    private static final String PREFIX = "ordeal-shell-";
    private static final String LOCK = "lock";

    private final Path path;
    private final FileChannel lock;

    private ShellFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /// Creates a folder inside another one, and deletes the abandoned ones there.
    static ShellFolder create(Path in) throws IOException {
        deleteAbandoned(in);
        Path path = Files.createTempDirectory(in, PREFIX);
        FileChannel lock =
                FileChannel.open(
                        path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
        return new ShellFolder(path, lock);
    }

    Path path() {
        return path;
    }

    private static void deleteAbandoned(Path in) throws IOException {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(in, PREFIX + "*")) {
            for (Path folder : left) {
                if (isAbandoned(folder.resolve(LOCK))) {
                    Folders.delete(folder);
                }
            }
        }
    }

    /// Whether nobody holds the lock. A folder without the lock file is being created, and so not abandoned.
    private static boolean isAbandoned(Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            return channel.tryLock() != null;
        } catch (IOException | OverlappingFileLockException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            Folders.delete(path);
        }
    }
}
