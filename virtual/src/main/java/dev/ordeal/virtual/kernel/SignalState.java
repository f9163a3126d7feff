package dev.ordeal.virtual.kernel;

/// What the kernel says about the signals of a thread. Each is a set of bits; signal 1 is the lowest.
///
/// @param shared pending for any thread of the process
/// @param own pending for this thread
record SignalState(long shared, long own, long blocked, long ignored, long caught) {
    static final int TRAP = 5;
    static final int KILL = 9;
    static final int PIPE = 13;
    static final int ALARM = 14;
    static final int CHILD = 17;
    static final int URGENT = 23;

    /// STOP, TSTP, TTIN, TTOU
    private static final long STOPPING = bit(19) | bit(20) | bit(21) | bit(22);

    /// Without a handler, these stop a process or do nothing: CHLD, CONT, URG, WINCH.
    private static final long HARMLESS = STOPPING | bit(17) | bit(18) | bit(23) | bit(28);

    static long bit(int signal) {
        return signal < 1 || signal > 64 ? 0 : 1L << (signal - 1);
    }

    static SignalState of(int process, int thread) {
        String status = Linux.text("/proc/" + process + "/task/" + thread + "/status");
        return new SignalState(
                set(status, "ShdPnd:"),
                set(status, "SigPnd:"),
                set(status, "SigBlk:"),
                set(status, "SigIgn:"),
                set(status, "SigCgt:"));
    }

    private static long set(String status, String name) {
        int at = status.indexOf(name);
        return at < 0 ? 0 : Long.parseUnsignedLong(status, at + 8, at + 24, 16);
    }

    boolean ignores(int signal) {
        return (ignored & bit(signal)) != 0;
    }

    /// Whether the signal stops the process, now or when it is let in.
    boolean isStoppedBy(int signal) {
        return (STOPPING & ~ignored & ~caught & bit(signal)) != 0;
    }

    static boolean canStop(int signal) {
        return (STOPPING & bit(signal)) != 0;
    }

    long pending() {
        return shared | own;
    }

    /// Whether the signal ends the process, as far as this thread decides.
    boolean isFatal(int signal) {
        long bit = bit(signal);
        return signal == KILL || (bit != 0 && ((HARMLESS | blocked | ignored | caught) & bit) == 0);
    }
}
