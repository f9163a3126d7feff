package dev.ordeal.virtual.world;

/// The units of time in nanoseconds, in which the simulation counts.
public final class Nanos {
    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000 * MILLI;
    public static final long MINUTE = 60 * SECOND;

    private Nanos() {}
}
