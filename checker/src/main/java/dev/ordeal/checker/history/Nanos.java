package dev.ordeal.checker.history;

/// The units of time in nanoseconds, in which histories and plans count.
public final class Nanos {
    public static final long MICRO = 1_000;
    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000 * MILLI;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;

    private Nanos() {}
}
