package dev.ordeal.workloads.execute;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Incidents;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;

/// Notices when the disk of a record fills up. It holds back some megabytes until then, so that the run can still finish its history
/// and write its report. The reserve is a file without a name, which the system frees also if Ordeal is killed.
final class DiskWatch implements AutoCloseable {
    private static final int RESERVE_BYTES = 8 << 20;
    private static final int PROBE_BYTES = 256 << 10;
    private static final long INTERVAL_NANOS = 250_000_000;

    /// A node may crash on the full disk, and free some space by that, a moment before the watch notices.
    private static final long MARGIN_NANOS = 1_000_000_000;

    private final Path directory;
    private final Incidents incidents;
    private final Optional<FileChannel> reserve;
    private final Thread thread;
    private volatile long lastFreeNanos = System.nanoTime();

    DiskWatch(Path directory, Incidents incidents) {
        this.directory = directory;
        this.incidents = incidents;
        reserve = allocate(RESERVE_BYTES);
        thread = Thread.ofPlatform().daemon().name("disk").unstarted(this::watch);
    }

    void start() {
        thread.start();
    }

    private void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            long nanos = System.nanoTime();
            if (isFull()) {
                if (!Thread.currentThread().isInterrupted()) {
                    reportFull();
                }
                return;
            }
            lastFreeNanos = nanos;
            LockSupport.parkNanos(INTERVAL_NANOS);
        }
    }

    /// The free space alone does not tell, because root may use more, and some file systems report none.
    private boolean isFull() {
        if (directory.toFile().getUsableSpace() >= PROBE_BYTES) {
            return false;
        }
        Optional<FileChannel> probe = allocate(PROBE_BYTES);
        probe.ifPresent(DiskWatch::free);
        return probe.isEmpty();
    }

    private void reportFull() {
        reserve.ifPresent(DiskWatch::free);
        incidents.report(
                Incident.Kind.DISK_FULL,
                lastFreeNanos - MARGIN_NANOS,
                "the disk of %s is full: free some space".formatted(directory));
    }

    /// Opens a new file of the record. A write that fails is repeated in the space of the reserve.
    OutputStream open(Path file) {
        RandomAccessFile out =
                ClusterException.attempt(
                        "write " + file, () -> new RandomAccessFile(file.toFile(), "rw"));
        return new OutputStream() {
            private long position;

            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (IOException e) {
                    reportFull();
                    out.seek(position);
                    out.write(bytes, offset, length);
                }
                position += length;
            }

            @Override
            public void close() throws IOException {
                out.close();
            }
        };
    }

    /// Returns an open file of this size; empty if the disk has no room for it.
    private Optional<FileChannel> allocate(int bytes) {
        FileChannel channel = null;
        try {
            channel =
                    FileChannel.open(
                            directory.resolve(".reserve-" + UUID.randomUUID()),
                            CREATE_NEW,
                            WRITE,
                            DELETE_ON_CLOSE);
            ByteBuffer block = ByteBuffer.allocate(PROBE_BYTES);
            for (int written = 0; written < bytes; ) {
                written += channel.write(block.clear());
            }
            return Optional.of(channel);
        } catch (IOException e) {
            if (channel != null) {
                free(channel);
            }
            return Optional.empty();
        }
    }

    private static void free(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            // Its content does not matter.
        }
    }

    @Override
    public void close() {
        thread.interrupt();
        reserve.ifPresent(DiskWatch::free);
    }
}
