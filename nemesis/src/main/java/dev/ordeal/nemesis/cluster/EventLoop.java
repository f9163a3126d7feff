package dev.ordeal.nemesis.cluster;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The scheduler for real time. It runs tasks on the thread that called [#run()]. Any thread may call its other methods.
public final class EventLoop implements Drive {
    private final DelayQueue<Task> tasks = new DelayQueue<>();
    private final AtomicLong given = new AtomicLong();
    private volatile boolean stopping;

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Cancellable after(long delayNanos, Runnable runnable) {
        Task task = new Task(nanos() + Math.max(0, delayNanos), given.getAndIncrement(), runnable);
        tasks.add(task);
        return () -> tasks.remove(task);
    }

    /// Runs tasks until [#stop()]. Throws what a task throws, or a [CancellationException] if the thread is interrupted.
    public void run() {
        try {
            while (!stopping) {
                tasks.take().runnable.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        } finally {
            stopping = false;
        }
    }

    /// @throws CancellationException if the loop is stopped first
    @Override
    public <T> T runUntil(CompletableFuture<T> future) {
        CompletableFuture<T> stopped = future.whenComplete((result, failure) -> stop());
        run();
        // Another thread may have stopped the loop, and not yet have completed the dependent
        // future.
        if (!future.isDone()) {
            throw new CancellationException("stopped");
        }
        return Drive.result(stopped);
    }

    /// Makes [#run()] return after the current task. Waiting tasks remain for the next [#run()].
    public void stop() {
        after(0, () -> stopping = true);
    }

    /// Not a record, because cancelling a task compares it with all others that wait, and that is quickest by identity.
    private static final class Task implements Delayed {
        private final long atNanos;
        private final long number;
        private final Runnable runnable;

        Task(long atNanos, long number, Runnable runnable) {
            this.atNanos = atNanos;
            this.number = number;
            this.runnable = runnable;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(atNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            Task task = (Task) other;
            return atNanos != task.atNanos
                    ? Long.signum(atNanos - task.atNanos)
                    : Long.compare(number, task.number);
        }
    }
}
