package dev.ordeal.nemesis.cluster;

import dev.ordeal.checker.history.Incident;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// Notices when Ordeal's own process did not run for seconds, as after Ctrl-Z or in a paused virtual machine. Time in which its thread
/// only waited for a CPU is overload, and does not count.
public final class SuspensionWatch implements AutoCloseable {
    private static final long INTERVAL_NANOS = 250_000_000;
    private static final long MIN_SUSPENSION_NANOS = 5_000_000_000L;

    private static final Set<SuspensionWatch> OPEN = ConcurrentHashMap.newKeySet();

    private final Thread thread;

    /// When the watch's thread last ran.
    private volatile long lastNanos = System.nanoTime();

    /// When the last suspension ended.
    private volatile long resumedNanos = Long.MIN_VALUE;

    /// Begins to watch. The listener is called on the watch's thread, with times of [System#nanoTime].
    public SuspensionWatch(Consumer<Incident> listener) {
        thread = Thread.ofPlatform().daemon().name("suspension").start(() -> watch(listener));
        OPEN.add(this);
    }

    /// Whether this process has resumed from a suspension after this time, even if that is not reported yet. Always false in simulation, which has no
    /// watch.
    public static boolean wasSuspendedSince(long nanos) {
        return OPEN.stream()
                .anyMatch(watch ->
                        System.nanoTime() - watch.lastNanos > MIN_SUSPENSION_NANOS
                                || watch.resumedNanos > nanos);
    }

    private void watch(Consumer<Incident> listener) {
        long lastWaitNanos = readCpuWaitNanos();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(INTERVAL_NANOS);
            long nanos = System.nanoTime();
            long waitNanos = readCpuWaitNanos();
            Optional<Incident> suspension =
                    findSuspension(lastNanos, nanos, waitNanos - lastWaitNanos);
            if (suspension.isPresent()) {
                resumedNanos = nanos;
            }
            lastNanos = nanos;
            lastWaitNanos = waitNanos;
            suspension.ifPresent(listener);
        }
    }

    static Optional<Incident> findSuspension(long fromNanos, long toNanos, long cpuWaitNanos) {
        if (toNanos - fromNanos - Math.max(0, cpuWaitNanos) < MIN_SUSPENSION_NANOS) {
            return Optional.empty();
        }
        String sentence =
                "Ordeal itself was suspended for %s s"
                        .formatted((toNanos - fromNanos) / 1_000_000_000);
        return Optional.of(new Incident(Incident.Kind.SUSPENDED, fromNanos, toNanos, sentence));
    }

    /// Returns how long this thread has waited for a CPU; 0 on other systems than Linux.
    private static long readCpuWaitNanos() {
        try {
            return Long.parseLong(
                    Files.readString(Path.of("/proc/thread-self/schedstat")).split(" ", -1)[1]);
        } catch (IOException notLinux) {
            return 0;
        }
    }

    @Override
    public void close() {
        OPEN.remove(this);
        thread.interrupt();
    }
}
