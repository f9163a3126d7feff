package dev.ordeal.workloads.execute;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.ordeal.checker.history.Incident;
import dev.ordeal.nemesis.cluster.ClusterException;
import dev.ordeal.nemesis.cluster.Incidents;
import dev.ordeal.workloads.session.EnvironmentFailures;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Notices when the disk of a record fills up, or runs out of inodes. It holds back some megabytes and inodes, so that the run can still finish its history and write its
/// report. The reserves are files without a name, which the system frees also if Ordeal is killed.
///
/// Whoever has filled the disk may still be writing, so each reserve is freed only when it is needed. Close the watch after the nodes
/// have ended, and just before the report is written.
final class DiskWatch implements AutoCloseable {
    private static final int REPORT_BYTES = 7 << 20;

    /// How often a write to the history can be repeated. Each time, a reserve of [#PROBE_BYTES] is freed.
    private static final int HISTORY_RESERVES = 4;

    private static final int PROBE_BYTES = 256 << 10;

    /// The number of files that the reports need, with some to spare.
    private static final int REPORT_INODES = 24;

    private static final long INTERVAL_NANOS = 250_000_000;

    /// A node may crash on the full disk, and free some space by that, a moment before the watch notices.
    private static final long MARGIN_NANOS = 1_000_000_000;

    private final Path directory;
    private final Incidents incidents = new Incidents();
    private final List<FileChannel> reportReserves = new ArrayList<>();
    private final Queue<FileChannel> historyReserves = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile long lastFreeNanos = System.nanoTime();

    DiskWatch(Path directory) {
        this.directory = directory;
        for (int i = 0; i < HISTORY_RESERVES; i++) {
            allocate(PROBE_BYTES).ifPresent(historyReserves::add);
        }
        allocate(REPORT_BYTES).ifPresent(reportReserves::add);
        for (int i = 0; i < REPORT_INODES; i++) {
            allocate(0).ifPresent(reportReserves::add);
        }
        thread = Thread.ofPlatform().daemon().name("disk").unstarted(this::watch);
    }

    /// Begins to watch. The listener is called on any thread.
    void start(Consumer<Incident> listener) {
        incidents.onIncident(listener);
        thread.start();
    }

    private void watch() {
        while (!Thread.currentThread().isInterrupted()) {
            long nanos = System.nanoTime();
            if (isFull() || lacksInodes()) {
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

    /// Java does not tell the number of free inodes, so this creates an entry. A directory needs no file descriptor, whose lack
    /// is no full disk.
    private boolean lacksInodes() {
        try {
            Files.delete(Files.createDirectory(directory.resolve(".probe")));
            return false;
        } catch (IOException e) {
            return EnvironmentFailures.isShortage(e);
        }
    }

    /// Frees one reserve, and reports the incident.
    private void reportFull() {
        Optional.ofNullable(historyReserves.poll()).ifPresent(DiskWatch::free);
        incidents.report(
                Incident.Kind.DISK_FULL,
                lastFreeNanos - MARGIN_NANOS,
                "the disk of %s is full".formatted(directory));
    }

    /// Opens a new file in the run's directory. If a write fails, it frees some reserved disk space and tries again.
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
        historyReserves.forEach(DiskWatch::free);
        reportReserves.forEach(DiskWatch::free);
    }
}
