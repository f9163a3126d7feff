package dev.ordeal.virtual.kernel.abi;

/// Clocks and timers; see clock_gettime(2).
public final class Clock {
    public static final int ADJ_OFFSET_SS_READ = 0xa001;

    public static final int CLOCK_REALTIME = 0;
    public static final int CLOCK_MONOTONIC = 1;
    public static final int CLOCK_PROCESS_CPUTIME_ID = 2;
    public static final int CLOCK_THREAD_CPUTIME_ID = 3;
    public static final int CLOCK_REALTIME_COARSE = 5;
    public static final int CLOCK_REALTIME_ALARM = 8;
    public static final int CLOCK_TAI = 11;

    public static final int ITIMER_REAL = 0;
    public static final int ITIMER_VIRTUAL = 1;
    public static final int ITIMER_PROF = 2;

    public static final int TIMER_ABSTIME = 1;

    public static final int TIME_OK = 0;

    private Clock() {}
}
