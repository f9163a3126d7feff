package dev.ordeal.virtual.world;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// What is to happen at some time, in the order of time, and of what was asked first.
public final class Timers {
    /// A task for a time.
    public final class Timer {
        final long at;
        private final long number;
        final @Nullable Node node;
        private @Nullable Runnable task;

        private Timer(long at, long number, @Nullable Node node, Runnable task) {
            this.at = at;
            this.number = number;
            this.node = node;
            this.task = task;
        }

        /// The task, once; null if it was cancelled.
        @Nullable Runnable take() {
            Runnable taken = task;
            task = null;
            return taken;
        }

        /// Does nothing if the task has begun.
        public void cancel() {
            if (task != null) {
                task = null;
                cancelled++;
            }
        }

        /// Whether the task has begun, or never will.
        public boolean isOver() {
            return task == null;
        }
    }

    private final PriorityQueue<Timer> queue = new PriorityQueue<>(Timers::compare);
    private long given;
    private int cancelled;

    Timers() {}

    private static int compare(Timer one, Timer other) {
        return one.at == other.at
                ? Long.compare(one.number, other.number)
                : Long.compare(one.at, other.at);
    }

    /// @param node whose end cancels it; null: nothing does
    Timer add(long at, @Nullable Node node, Runnable task) {
        Timer timer = new Timer(at, given++, node, task);
        queue.add(timer);
        // Most are cancelled: a time-out that did not happen. To look for each one would cost more
        // than all else.
        if (cancelled > 64 && cancelled > queue.size() / 2) {
            queue.removeIf(Timer::isOver);
            cancelled = 0;
        }
        return timer;
    }

    /// The next one that was not cancelled; null if there is none.
    @Nullable Timer peek() {
        Timer next = queue.peek();
        while (next != null && next.isOver()) {
            queue.poll();
            cancelled--;
            next = queue.peek();
        }
        return next;
    }

    void poll() {
        queue.poll();
    }

    void forget(Node node) {
        queue.removeIf(timer -> node.equals(timer.node));
    }
}
