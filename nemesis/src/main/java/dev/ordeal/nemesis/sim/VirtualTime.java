package dev.ordeal.nemesis.sim;

import dev.ordeal.nemesis.cluster.Cancellable;
import dev.ordeal.nemesis.cluster.Drive;
import java.util.PriorityQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The scheduler of a simulation. Time does not pass while a task runs, and jumps to the time of the next task. One thread.
public final class VirtualTime implements Drive {
    /// A task with at least this delay is mostly a time-out. It waits in the heap, so that it does not slow down the others.
    private static final long FAR_NANOS = 100_000_000;

    /// With fewer cancelled tasks, a clean-up of the heap is not worth its cost.
    private static final int MIN_CANCELLED = 16;

    /// A new task passes at most this many others in the list; otherwise it goes into the heap.
    private static final int MAX_PASSED = 24;

    /// The head of a linked list of the next tasks, in the order of their times. About thirty tasks wait, and a new one passes five
    /// or six of them. That is faster than a heap, which would also contain the cancelled time-outs.
    private final Task start = new Task(Long.MIN_VALUE, 0, null);

    private final Task end = new Task(Long.MAX_VALUE, Long.MAX_VALUE, null);

    /// Distant tasks, and tasks that would have to pass too many others.
    private final PriorityQueue<Task> later = new PriorityQueue<>();

    private int cancelled;
    private long given;
    private long now;
    private volatile boolean isAborted;

    public VirtualTime() {
        start.next = end;
        end.previous = start;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public Cancellable after(long delayNanos, Runnable runnable) {
        Task task = new Task(now + Math.max(0, delayNanos), given++, runnable);
        if (delayNanos >= FAR_NANOS || !tryLink(task)) {
            task.isLater = true;
            later.add(task);
        }
        return task;
    }

    private boolean tryLink(Task task) {
        Task before = start;
        for (int passed = 0; passed <= MAX_PASSED; passed++) {
            Task next = before.next;
            if (next.atNanos > task.atNanos) {
                task.link(before);
                return true;
            }
            before = next;
        }
        return false;
    }

    /// @throws IllegalStateException if there are no more tasks and the future is not complete, so that it never will be
    @Override
    public <T> T runUntil(CompletableFuture<T> future) {
        return runUntil(future, Long.MAX_VALUE);
    }

    /// The same for nodes that may never rest: throws an [EndlessWorkException] when more tasks than this were scheduled.
    public <T> T runUntil(CompletableFuture<T> future, long most) {
        while (!future.isDone()) {
            Task next = next();
            if (next == null) {
                throw new IllegalStateException("nothing is left to happen, and it is not done");
            }
            if (isAborted) {
                throw new CancellationException();
            }
            if (given > most) {
                throw new EndlessWorkException(given);
            }
            next.run();
        }
        return Drive.result(future);
    }

    /// Makes [#runUntil] throw a [CancellationException] before its next task. Any thread may call it.
    public void abort() {
        isAborted = true;
    }

    /// Removes the next task, and sets the time to its time.
    private @Nullable Task next() {
        Task first = start.next;
        Task distant = later.peek();
        if (distant != null && distant.compareTo(first) < 0) {
            first = later.remove();
            cancelled -= first.isOver() ? 1 : 0;
        } else if (first.isOver()) {
            return null; // the end
        } else {
            first.unlink();
        }
        now = first.atNanos;
        return first;
    }

    private final class Task implements Cancellable, Comparable<Task> {
        private final long atNanos;
        private final long number;

        /// Its action; empty when it has run or was cancelled.
        private @Nullable Runnable runnable;

        /// The neighbours in the list; the task itself if there is none.
        private Task previous = this;

        private Task next = this;
        private boolean isLater;

        Task(long atNanos, long number, @Nullable Runnable runnable) {
            this.atNanos = atNanos;
            this.number = number;
            this.runnable = runnable;
        }

        void run() {
            Runnable task = runnable;
            if (task != null) {
                runnable = null;
                task.run();
            }
        }

        @Override
        public void cancel() {
            if (runnable != null) {
                runnable = null;
                if (!isLater) {
                    unlink();
                } else if (++cancelled >= MIN_CANCELLED && 2 * cancelled > later.size()) {
                    later.removeIf(Task::isOver);
                    cancelled = 0;
                }
            }
        }

        @Override
        public int compareTo(Task other) {
            return atNanos != other.atNanos
                    ? Long.compare(atNanos, other.atNanos)
                    : Long.compare(number, other.number);
        }

        boolean isOver() {
            return runnable == null;
        }

        void link(Task before) {
            previous = before;
            next = before.next;
            next.previous = this;
            before.next = this;
        }

        /// A caller may keep the task, but it must not keep its neighbours in memory.
        void unlink() {
            previous.next = next;
            next.previous = previous;
            previous = this;
            next = this;
        }
    }
}
