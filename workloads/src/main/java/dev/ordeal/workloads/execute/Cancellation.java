package dev.ordeal.workloads.execute;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// A request to end work early, such as Ctrl-C or the end of a time budget. Thread-safe.
public final class Cancellation {
    private final List<Runnable> actions = new ArrayList<>();
    private volatile boolean isCancelled;

    /// Once it is closed, its action no longer runs.
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    public synchronized void cancel() {
        if (!isCancelled) {
            isCancelled = true;
            actions.forEach(Runnable::run);
        }
    }

    public boolean isCancelled() {
        return isCancelled;
    }

    /// A new cancellation that follows this one, and also happens by itself after this time.
    public Cancellation orAfter(Duration time) {
        Cancellation timed = child();
        timed.cancelAfter(time);
        return timed;
    }

    /// A new cancellation that follows this one.
    public Cancellation child() {
        Cancellation child = new Cancellation();
        onCancel(child::cancel);
        return child;
    }

    public void cancelAfter(Duration time) {
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                .execute(this::cancel);
    }

    /// Runs the action at once if this is already cancelled. The action must not block.
    public synchronized Registration onCancel(Runnable action) {
        actions.add(action);
        if (isCancelled) {
            action.run();
        }
        return () -> remove(action);
    }

    private synchronized void remove(Runnable action) {
        actions.remove(action);
    }
}
