package dev.ordeal.nemesis.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A time limit for a call to the outside. It counts only the time in which Ordeal itself runs, so a suspended or starved Ordeal does
/// not blame the other side. One thread uses an instance.
public final class Deadline {
    /// The limit for one call to the Docker engine or to a user's command. `ORDEAL_DEADLINE` may give another number of seconds.
    public static final Duration LIMIT = readLimit(System.getenv("ORDEAL_DEADLINE"));

    private static final long SLICE_NANOS = 100_000_000;

    /// A longer gap between two readings of the clock counts as this much.
    private static final long MAX_STEP_NANOS = 5 * SLICE_NANOS;

    /// A command or a request did not end in time.
    public static final class Exceeded extends IOException {
        private static final long serialVersionUID = 1;

        public Exceeded(String message) {
            super(message);
        }
    }

    /// Waits for an event for at most this time, and returns whether it has happened.
    public interface TimedWait {
        boolean await(long time, TimeUnit unit) throws InterruptedException;
    }

    private final LongSupplier clock;
    private long leftNanos;
    private long lastNanos;

    Deadline(Duration limit, LongSupplier clock) {
        this.clock = clock;
        this.leftNanos = limit.toNanos();
        this.lastNanos = clock.getAsLong();
    }

    public static Deadline after(Duration limit) {
        return new Deadline(limit, System::nanoTime);
    }

    static Duration readLimit(@Nullable String seconds) {
        boolean isGiven = seconds != null && seconds.strip().matches("[1-9][0-9]{0,5}");
        return Duration.ofSeconds(
                isGiven ? Long.parseLong(Objects.requireNonNull(seconds).strip()) : 60);
    }

    /// Call it at least twice a second, because longer gaps do not count in full.
    public boolean isOver() {
        long now = clock.getAsLong();
        leftNanos -= Math.min(now - lastNanos, MAX_STEP_NANOS);
        lastNanos = now;
        return leftNanos <= 0;
    }

    /// Returns whether the event happened in time.
    public boolean await(TimedWait event) throws InterruptedException {
        do {
            if (event.await(Math.clamp(leftNanos, 0, SLICE_NANOS), TimeUnit.NANOSECONDS)) {
                return true;
            }
        } while (!isOver());
        return false;
    }

    /// The wait for a future to complete, with or without a failure.
    public static TimedWait completionOf(Future<?> future) {
        return (time, unit) -> {
            try {
                future.get(time, unit);
                return true;
            } catch (ExecutionException | CancellationException failed) {
                return true;
            } catch (TimeoutException late) {
                return false;
            }
        };
    }
}
