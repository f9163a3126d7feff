package dev.ordeal.workloads.execute;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.results.record.Folders;
import dev.ordeal.results.record.PrivateFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/// The folder in which a simulated JVM runs. A program may do things in the order of the hash codes of its paths, and the same seed must
/// give the same run. So the folders of several that run at once differ, and their hash codes and lengths do not.
///
/// @param lock is held while the folder is in use, even if this process is killed
record WorkFolder(Path path, FileChannel lock) implements AutoCloseable {
    /// In memory, where syncs take no time.
    private static final Path MEMORY = Path.of("/dev/shm");

    private static final long ROOM_BYTES = 2L << 30;

    private static final int MOST = 1 << 8;

    /// The ones of this process. It must not even open the lock of a folder that it has: to close the file again gives the lock back.
    private static final Set<Path> TAKEN = new HashSet<>();

    static synchronized WorkFolder open() {
        try {
            Path parent = parent();
            for (int number = 0; number < MOST; number++) {
                String user = System.getProperty("user.name");
                Path folder = parent.resolve("ordeal-" + user + "-" + name(number));
                if (TAKEN.contains(folder)) {
                    continue;
                }
                FileChannel lock =
                        FileChannel.open(
                                parent.resolve(folder.getFileName() + ".lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                if (lock.tryLock() != null) {
                    TAKEN.add(folder);
                    Folders.delete(folder);
                    // It has the logs and the secrets of the run, and its parent is open to all
                    // users.
                    PrivateFolders.restrictToOwner(Files.createDirectory(folder));
                    return new WorkFolder(folder, lock);
                }
                lock.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new ClusterException(MOST + " simulations are already running on this machine");
    }

    /// `Aa` and `BB` have the same hash code, and so have all names that are made of them.
    static String name(int number) {
        StringBuilder name = new StringBuilder();
        for (int bit = 1; bit < MOST; bit <<= 1) {
            name.append((number & bit) == 0 ? "Aa" : "BB");
        }
        return name.toString();
    }

    private static Path parent() throws IOException {
        if (Files.isWritable(MEMORY)
                && Files.getFileStore(MEMORY).getUsableSpace() > ROOM_BYTES
                && allowsPrograms(MEMORY)) {
            return MEMORY;
        }
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Path home = Path.of(System.getProperty("user.home"));
        return allowsPrograms(temporary) || !Files.isWritable(home)
                ? temporary
                : Files.createDirectories(home.resolve(".cache/ordeal"));
    }

    /// Nodes unpack libraries and load them, which a mount with `noexec` forbids.
    private static boolean allowsPrograms(Path directory) throws IOException {
        Path probe = Files.createTempFile(directory, "ordeal", ".probe");
        try {
            return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
        } finally {
            Files.delete(probe);
        }
    }

    @Override
    public void close() {
        synchronized (WorkFolder.class) {
            if (!lock.isOpen()) {
                return; // Somebody else may have it now.
            }
            try {
                Folders.delete(path);
                lock.close();
                TAKEN.remove(path);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
