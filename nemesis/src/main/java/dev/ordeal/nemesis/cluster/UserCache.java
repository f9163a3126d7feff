package dev.ordeal.nemesis.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The directory with Ordeal's downloads, images and class archives. Runs hold a shared lock on it, so that it is not freed under them.
public final class UserCache {
    /// Open until the process ends.
    private static @Nullable FileChannel lockFile;

    private UserCache() {}

    public static Path directory() {
        String named = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        return (named.startsWith("/") ? Path.of(named) : UserFolder.cache()).resolve("ordeal");
    }

    /// Waits while the cache is being freed. Must not be called inside a simulation.
    public static synchronized void markInUse() {
        if (lockFile == null) {
            try {
                lockFile = openLock();
                lockFile.lock(0, Long.MAX_VALUE, true);
            } catch (IOException | OverlappingFileLockException e) {
                // A cache that cannot be locked, such as a read-only one, can still be used.
            }
        }
    }

    /// Locks the cache until the result is closed; empty if a run uses it.
    public static Optional<Closeable> tryLockExclusively() throws IOException {
        FileChannel file = openLock();
        if (file.tryLock() == null) {
            file.close();
            return Optional.empty();
        }
        return Optional.of(file);
    }

    private static FileChannel openLock() throws IOException {
        return FileChannel.open(
                Files.createDirectories(directory()).resolve("in-use.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }
}
