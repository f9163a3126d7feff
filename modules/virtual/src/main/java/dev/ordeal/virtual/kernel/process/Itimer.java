package dev.ordeal.virtual.kernel.process;

/// One of the timers of setitimer(2).
public interface Itimer {
    /// Sets it to a time from now on; 0 disarms it.
    void set(long inNanos, long everyNanos);

    /// The nanoseconds until it expires; 0 if it is not set.
    long left();

    long everyNanos();
}
