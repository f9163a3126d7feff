package dev.ordeal.nemesis.cluster.supervision;

import dev.ordeal.nemesis.cluster.ClusterSpec;
import dev.ordeal.nemesis.cluster.SuspensionWatch;
import dev.ordeal.nemesis.cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Decides how long to wait for starting nodes: one interval, and more while they write files, because a busy machine may need minutes.
/// Once they have answered a request, even with an error, they have started, and their files no longer count.
/// After [#MAX_INTERVALS] it is over. An interval that the user chose, other than the usual one, is exact. An interval in which Ordeal
/// itself was suspended does not count.
public final class StartPatience {
    public static final int MAX_INTERVALS = 10;

    /// Clients report failures as text. These mean that no node has answered.
    private static final Pattern NO_ANSWER =
            Pattern.compile(
                    "(?i)time[d -]*out|deadline|no (answer|connection|route)|connection (\\w+ )?(refused|reset|closed)|ECONN|ConnectException|unreachable|broken pipe|\\bEOF|end of stream");

    private final Duration interval;
    private final List<Path> folders;
    private final long sinceNanos;

    // The progress line reads these on another thread.
    private volatile long deadlineNanos;
    private volatile int remainingExtensions;

    private int intervals = 1;
    private long written;

    public StartPatience(Duration interval, List<Path> folders, long nowNanos) {
        this.interval = interval;
        this.remainingExtensions =
                interval.equals(ClusterSpec.START_TIMEOUT) && !folders.isEmpty()
                        ? MAX_INTERVALS - 1
                        : 0;
        this.sinceNanos = nowNanos;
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
        if (now == written || remainingExtensions == 0) {
            return true;
        }
        written = now;
        intervals++;
        remainingExtensions = MAX_INTERVALS - intervals;
        deadlineNanos = nowNanos + interval.toNanos();
        return false;
    }

    /// Notes that a node has answered, so that the current interval is the last.
    public void noteAnswer() {
        remainingExtensions = 0;
    }

    /// Notes that a request has failed. Unless the error says that it did not get through, that is an answer too.
    public void noteFailure(String error) {
        if (!NO_ANSWER.matcher(error).find()) {
            noteAnswer();
        }
    }

    /// Returns this wait with its current limits.
    public Wait toWait(String what) {
        long untilNanos = deadlineNanos;
        return new Wait(
                what,
                sinceNanos,
                untilNanos,
                untilNanos + remainingExtensions * interval.toNanos());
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
