package dev.ordeal.virtual.kernel.host;

import static dev.ordeal.virtual.kernel.abi.Signal.SIGCHLD;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGCONT;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGKILL;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGSTOP;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGTSTP;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGTTIN;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGTTOU;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGURG;
import static dev.ordeal.virtual.kernel.abi.Signal.SIGWINCH;

/// What the kernel says about the signals of a thread. Each is a set of bits; signal 1 is the lowest.
///
/// @param shared pending for any thread of the process
/// @param own pending for this thread
public record SignalState(long shared, long own, long blocked, long ignored, long caught) {

    private static final long STOPPING = bit(SIGSTOP) | bit(SIGTSTP) | bit(SIGTTIN) | bit(SIGTTOU);

    /// Without a handler, these stop a process or do nothing.
    private static final long HARMLESS =
            STOPPING | bit(SIGCHLD) | bit(SIGCONT) | bit(SIGURG) | bit(SIGWINCH);

    public static long bit(int signal) {
        return signal < 1 || signal > 64 ? 0 : 1L << (signal - 1);
    }

    public static SignalState of(int process, int thread) {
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

    public boolean ignores(int signal) {
        return (ignored & bit(signal)) != 0;
    }

    /// Whether the signal stops the process, now or when it is let in.
    public boolean isStoppedBy(int signal) {
        return (STOPPING & ~ignored & ~caught & bit(signal)) != 0;
    }

    public static boolean canStop(int signal) {
        return (STOPPING & bit(signal)) != 0;
    }

    public long pending() {
        return shared | own;
    }

    /// Whether the signal ends the process, as far as this thread decides.
    public boolean isFatal(int signal) {
        long bit = bit(signal);
        return signal == SIGKILL
                || (bit != 0 && ((HARMLESS | blocked | ignored | caught) & bit) == 0);
    }
}
