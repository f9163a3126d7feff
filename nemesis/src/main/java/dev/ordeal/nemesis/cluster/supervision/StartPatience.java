package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.SuspensionWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides how long to wait for starting nodes: one interval, and more while they write files, because a busy machine may need minutes.
/// After [#MAX_INTERVALS] it is over. An interval that the user chose, other than the usual one, is exact. An interval in which Ordeal
/// itself was suspended does not count.
public final class StartPatience {
    public static final int MAX_INTERVALS = 10;

    private final Duration interval;
    private final int most;
    private final List<Path> folders;
    private long deadlineNanos;
    private int intervals = 1;
    private long written;

    public StartPatience(Duration interval, List<Path> folders, long nowNanos) {
        this.interval = interval;
        this.most = interval.equals(ClusterSpec.START_TIMEOUT) ? MAX_INTERVALS : 1;
        this.folders = List.copyOf(folders);
        this.deadlineNanos = nowNanos + interval.toNanos();
        this.written = written();
    }

    public boolean isOver(long nowNanos) {
        if (nowNanos < deadlineNanos) {
            return false;
        }
        if (SuspensionWatch.wasSuspendedSince(deadlineNanos - interval.toNanos())) {
            deadlineNanos = nowNanos + interval.toNanos();
            return false;
        }
        long now = written();
        if (now == written || intervals == most) {
            return true;
        }
        written = now;
        intervals++;
        deadlineNanos = nowNanos + interval.toNanos();
        return false;
    }

    /// Returns the whole time that the nodes have got, if it is more than one interval because they kept writing.
    public Optional<Duration> findExtendedLimit() {
        return intervals > 1 ? Optional.of(interval.multipliedBy(intervals)) : Optional.empty();
    }

    /// The number of bytes in the folders. Files may come and go meanwhile.
    private long written() {
        long bytes = 0;
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                bytes += files.mapToLong(file -> file.toFile().length()).sum();
            } catch (IOException | UncheckedIOException e) {
                bytes++;
            }
        }
        return bytes;
    }
}
