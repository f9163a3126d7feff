package dev.ordeal.checker.bounds;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Counts the cost of a check. All parts of the check share time and memory, on any thread; each [#part] counts its own steps, on
/// one thread.
public final class Budget {
    /// Reading the clock costs as much as this number of steps in a fast engine.
    private static final int LOOK_EVERY = 256;

    /// A check's time ends when its thread has worked that long. On a busy machine that takes longer by the clock, but at most this
    /// many times as long.
    private static final int MAX_WAITING = 4;

    /// For shorter times, the clock is accurate enough.
    private static final long WORTH_COUNTING_NANOS = 1_000_000_000;

    private final LongSupplier nanoClock;

    /// Whether the thread's CPU time counts, and not only the clock.
    private final boolean countsWork;

    /// The CPU time of this thread at its first measurement; -1 before.
    private long askedNanos = -1;

    private long workedNanos;

    private final long startNanos;
    private final long limitNanos;
    private final long limitBytes;
    private final long limitSteps;
    private final AtomicLong allBytes;
    private long ownLimitBytes = Long.MAX_VALUE;
    private long bytes;
    private long steps;
    private long lookAt;

    Budget(Duration time, long bytes, long steps, LongSupplier nanoClock, boolean countsWork) {
        this.nanoClock = nanoClock;
        this.countsWork = countsWork;
        startNanos = nanoClock.getAsLong();
        boolean endless = time.compareTo(Duration.ofDays(10_000)) > 0;
        limitNanos = endless ? Long.MAX_VALUE : time.toNanos();
        limitBytes = bytes;
        limitSteps = steps;
        allBytes = new AtomicLong();
    }

    private Budget(Budget whole, long bytes, long steps, AtomicLong taken) {
        nanoClock = whole.nanoClock;
        countsWork = whole.countsWork;
        startNanos = whole.startNanos;
        limitNanos = whole.limitNanos;
        limitBytes = bytes;
        limitSteps = steps;
        allBytes = taken;
    }

    /// The budget of an independent part: shared time and memory, and its own steps. One thread uses it.
    public Budget part() {
        return part(limitSteps);
    }

    /// The same with at most this number of steps.
    public Budget part(long steps) {
        return new Budget(this, limitBytes, Math.min(steps, limitSteps), allBytes);
    }

    /// The same with a limit of its own on memory, so that one of several searches of a part leaves enough for the others.
    public Budget share(long maxBytes) {
        Budget share = part();
        share.ownLimitBytes = maxBytes;
        return share;
    }

    /// The memory that the whole check may use.
    public long limitBytes() {
        return limitBytes;
    }

    boolean isTimeUp() {
        long nanos = nanoClock.getAsLong() - startNanos;
        if (countsWork && askedNanos < 0 && nanos > WORTH_COUNTING_NANOS) {
            askedNanos = nanos;
            workedNanos = worked();
        }
        if (nanos <= limitNanos) {
            return false;
        }
        return !countsWork
                || askedNanos < 0
                || nanos / MAX_WAITING > limitNanos
                || askedNanos + worked() - workedNanos > limitNanos;
    }

    private static long worked() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /// Counts a step: an operation of constant cost, like reading an operation or calling the model. Every loop over a history
    /// counts its steps, so that every engine stops soon after a bound is reached.
    ///
    /// @throws Exhausted if steps, time or memory are used up, or this thread was interrupted
    public void step() {
        if (++steps >= lookAt) {
            look();
        }
    }

    /// Counts several steps at once.
    ///
    /// @throws Exhausted as [#step]
    public void steps(long count) {
        steps += count;
        if (steps >= lookAt) {
            look();
        }
    }

    private void look() {
        if (steps > limitSteps) {
            throw new Exhausted("it took more than the allowed " + limitSteps + " steps");
        }
        if (isTimeUp()) {
            long millis = Duration.ofNanos(limitNanos).toMillis();
            throw new Exhausted("it took longer than the allowed " + millis + " ms");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new Exhausted("it was interrupted");
        }
        // The bound of steps is exact, so that a verdict depends on it alone and not on how often
        // it is checked.
        long firstTooMany = limitSteps == Long.MAX_VALUE ? limitSteps : limitSteps + 1;
        lookAt = Math.min(steps + LOOK_EVERY, firstTooMany);
    }

    /// Counts memory before it is used.
    ///
    /// @throws Exhausted if it would be too much
    public void take(long moreBytes) {
        if (allBytes.addAndGet(moreBytes) > limitBytes || bytes + moreBytes > ownLimitBytes) {
            allBytes.addAndGet(-moreBytes);
            long allowed = Math.min(limitBytes, ownLimitBytes);
            throw new Exhausted(
                    "it needs more than the allowed " + (allowed >> 20) + " MiB of memory");
        }
        bytes += moreBytes;
    }

    /// Counts memory that was freed.
    public void giveBack(long fewerBytes) {
        allBytes.addAndGet(-fewerBytes);
        bytes -= fewerBytes;
    }

    /// Frees all memory that was counted by this object, when its user has ended.
    public void release() {
        giveBack(bytes);
    }
}
