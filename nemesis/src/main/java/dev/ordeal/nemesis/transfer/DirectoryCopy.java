package dev.ordeal.nemesis.transfer;

import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.logs.GrowingFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/// A volume, or a directory on another host, that stands in for a directory of this machine. Files are copied between the two on request.
public final class DirectoryCopy implements MountedDirectory {
    /// Data files up to this size are followed too, because clients may need a token or a certificate from them.
    private static final int SMALL_BYTES = 4 << 10;

    /// The copy of a token must not be open to other users.
    private static final Set<PosixFilePermission> PRIVATE =
            PosixFilePermissions.fromString("rwx------");

    /// The number of bytes before the end of a copy that must be unchanged for the file to count as appended to.
    private static final int TAIL_BYTES = 256;

    /// Beyond this growth between two copies, the reader of a log reports a flood.
    private static final long MAX_GROWTH_BYTES = 2L * GrowingFile.BURST_BYTES;

    /// The state of a file when it was last copied.
    private record Copied(FileServer.Listed listed, long length, ByteBuffer tail) {}

    private final Path directory;
    private final String source;
    private final String place;
    private final FileServer server;
    private final Map<String, Copied> copies = new HashMap<>();
    private final ReentrantLock lock = new ReentrantLock();

    /// @param source the name of the volume, or the path on the host
    /// @param place where the copy is, for messages
    public DirectoryCopy(Path directory, String source, FileServer server, String place) {
        this.place = place;
        this.directory = directory.toAbsolutePath().normalize();
        this.source = source;
        this.server = server;
    }

    @Override
    public String source() {
        return source;
    }

    @Override
    public void upload(Collection<String> paths) {
        copy(
                "to",
                () -> {
                    List<String> present = new ArrayList<>();
                    for (String path : paths) {
                        copies.remove(path);
                        if (Files.exists(directory.resolve(path))) {
                            present.add(path);
                        } else {
                            server.remove(path);
                        }
                    }
                    if (!present.isEmpty()) {
                        server.archives().unpack(TarFiles.pack(directory, present));
                    }
                });
    }

    @Override
    public void follow() {
        var _ = follow(() -> false);
    }

    /// The same, but it stops at this time of [System#nanoTime]. A log may grow faster than it can be copied.
    ///
    /// @return whether the copies have all that the files had at the start
    public boolean followUntil(long nanos) {
        return follow(() -> System.nanoTime() - nanos >= 0);
    }

    private boolean follow(BooleanSupplier isOver) {
        List<String> unfinished = new ArrayList<>();
        copy(
                "from",
                () -> {
                    for (FileServer.Listed file : server.list("")) {
                        // An empty file may be a mark of ours that was just deleted here.
                        boolean isWanted = file.size() > 0 || copies.containsKey(file.path());
                        if (isWanted && !followFile(file, isOver)) {
                            unfinished.add(file.path());
                        }
                    }
                    for (FileServer.Listed file : server.list("data")) {
                        if (file.size() <= SMALL_BYTES) {
                            if (!copies.containsKey(file.path())) {
                                Files.setPosixFilePermissions(directory.resolve("data"), PRIVATE);
                            }
                            var _ = followFile(file, isOver);
                        }
                    }
                });
        return unfinished.isEmpty();
    }

    /// Copies at least one chunk of a file that has changed. Returns false if the time was over before the rest.
    private boolean followFile(FileServer.Listed file, BooleanSupplier isOver) throws IOException {
        Copied last = copies.get(file.path());
        if (last != null && last.listed.equals(file) && last.length >= file.size()) {
            return true;
        }
        long length = last != null && wasAppendedTo(file, last) ? last.length : 0;
        long limit = Math.min(file.size(), length + MAX_GROWTH_BYTES);
        try (RandomAccessFile copy =
                new RandomAccessFile(directory.resolve(file.path()).toFile(), "rw")) {
            copy.seek(length);
            byte[] chunk;
            do {
                chunk = server.read(file.path(), length);
                copy.write(chunk);
                length += chunk.length;
            } while (chunk.length > 0 && length < limit && !isOver.getAsBoolean());
            copy.setLength(length);
            byte[] tail =
                    Arrays.copyOfRange(chunk, Math.max(0, chunk.length - TAIL_BYTES), chunk.length);
            copies.put(file.path(), new Copied(file, length, ByteBuffer.wrap(tail)));
            return chunk.length == 0 || length >= limit;
        }
    }

    private boolean wasAppendedTo(FileServer.Listed file, Copied last) throws IOException {
        int tailLength = last.tail.remaining();
        return file.size() > SMALL_BYTES
                && file.size() >= last.length
                && last.tail.equals(
                        ByteBuffer.wrap(
                                Arrays.copyOf(
                                        server.read(file.path(), last.length - tailLength),
                                        tailLength)));
    }

    @Override
    public void download(String path) {
        copy(
                "from",
                () -> {
                    // The node may have deleted a data file since it was followed.
                    for (String followed : copies.keySet()) {
                        if (followed.startsWith("data/") && !server.exists(followed)) {
                            Files.deleteIfExists(directory.resolve(followed));
                        }
                    }
                    TarFiles.unpack(server.archives().pack(path), directory.resolve(path));
                });
    }

    private interface Copying {
        void run() throws IOException;
    }

    /// Also works on an interrupted thread, such as that of a command which took too long.
    private void copy(String direction, Copying copying) {
        boolean wasInterrupted = Thread.interrupted();
        lock.lock();
        try {
            copying.run();
        } catch (IOException e) {
            throw new ClusterException(
                    "%s cannot be copied %s %s: %s"
                            .formatted(directory, direction, place, e.getMessage()),
                    e);
        } finally {
            lock.unlock();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
