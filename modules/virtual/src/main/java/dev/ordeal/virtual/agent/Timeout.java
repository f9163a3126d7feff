package dev.ordeal.virtual.agent;

import dev.ordeal.virtual.world.Timers;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A timer as the JVM knows it, which cancels those of threads that were woken earlier.
record Timeout(Timers.Timer timer) implements Future<@Nullable Object> {
    @Override
    public boolean cancel(boolean interrupt) {
        timer.cancel();
        return true;
    }

    @Override
    public boolean isCancelled() {
        return timer.isOver();
    }

    @Override
    public boolean isDone() {
        return timer.isOver();
    }

    @Override
    public @Nullable Object get() {
        return null;
    }

    @Override
    public @Nullable Object get(long time, TimeUnit unit) {
        return null;
    }
}
